// The widgets of WidgetsIT that need no framework. The test adds the recipes of the manual.
import bootstrapStyle from "bootstrap/dist/css/bootstrap.min.css";
import flatpickr from "flatpickr";
import flatpickrStyle from "flatpickr/dist/flatpickr.css";
import $ from "jquery";
import select2 from "select2";
import select2Style from "select2/dist/css/select2.css";
import { bindForm } from "thalweg/forms";
import { statusStore } from "thalweg/stores";
import TomSelect from "tom-select";
import tomSelectStyle from "tom-select/dist/css/tom-select.css";
import { client, id } from "./client.ts";
import { schema } from "./target/schema.ts";

window.jQuery = $;
await import("jquery-ui/dist/jquery-ui.js");
select2(window, $);
$.fx.off = true;

const OPTIONS = "<option>DE<option>FR<option>IT";
document.querySelector("main").innerHTML = `
    <style>${bootstrapStyle}${flatpickrStyle}${select2Style}${tomSelectStyle} * { transition: none !important; animation: none !important; }</style>
    <form autocomplete="off">
        <div><input type="checkbox" class="btn-check" name="urgent" id="urgent"> <label class="btn btn-outline-primary" for="urgent">Urgent</label></div>
        <div><select name="origin" style="width: 9em">${OPTIONS}</select></div>
        <div><select name="markets" multiple>${OPTIONS}</select></div>
        <div><input name="ordered"></div>
        <div><input name="shipped" value="2031-04-10" data-thalweg-bound></div>
        <div><input name="paid"></div>
    </form>
    <p id="status"></p>`;
const [form] = document.forms;
$(form.origin).select2();
void new TomSelect(form.markets, { closeAfterSelect: true });
$(form.paid).datepicker({ dateFormat: "yy-mm-dd" });

const container = await client.openExisting(id, schema);
const { extras } = container.initialObjects;
function bind(options) {
    bindForm(form, { container, value: extras, formats: { shipped: "date" } });
    flatpickr(form.ordered);
    window.picker = flatpickr(form.shipped, { altInput: true, altInputClass: "shipped", ...options });
}
Object.assign(window, { $, extras, form, bind });
const status = statusStore(container);
const show = () => (document.getElementById("status").textContent = status.get().unsaved ? "saving" : status.get().connectionState);
status.subscribe(show);
show();
