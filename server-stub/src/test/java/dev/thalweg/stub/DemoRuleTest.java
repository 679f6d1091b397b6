package dev.thalweg.stub;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.ThalwegClient;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests the rule of the demo page. */
class DemoRuleTest {
    @Test
    void onlyBApprovesAndNobodyOrdersMoreThanTheDepotHas() throws Exception {
        assertThat(rejections(DemoRule.PREFIX + "1", "demo-A")).containsExactly("Only B approves orders",
                "The depot has 500 bags");
        assertThat(rejections(DemoRule.PREFIX + "1", "demo-B")).containsExactly("The depot has 500 bags");
        assertThat(rejections(DemoRule.PREFIX + "1", "demo-B 4711")).containsExactly("The depot has 500 bags");
    }

    @Test
    void onlyBWithdrawsAnApproval() throws Exception {
        List<String> reasons = new CopyOnWriteArrayList<>();
        try (var service = ThalwegClient.inMemory().rule(DemoRule.RULE)) {
            String id = DemoRule.PREFIX + "1";
            get(service.client("demo-B").open(id, DemoRule.TYPE, order -> order.approved().set(true)));
            var document = get(service.client("demo-A").open(id, DemoRule.TYPE));
            document.onRejectedEdit(rejected -> reasons.add(rejected.reason()));
            document.edit(order -> order.approved().set(false));
            document.edit(order -> order.approved().delete());
            get(service.settled());
        }
        assertThat(reasons).isNotEmpty().containsOnly("Only B approves orders");
    }

    @Test
    void otherDocumentsHaveNoRule() throws Exception {
        assertThat(rejections("order-1", "demo-A")).isEmpty();
        assertThat(rejections("thalweg-demo-report-1", "demo-A")).isEmpty();
    }

    /* Approves an order, and then orders 500 and 501 bags. */
    private static List<String> rejections(String id, String user) throws Exception {
        List<String> reasons = new CopyOnWriteArrayList<>();
        try (var service = ThalwegClient.inMemory().rule(DemoRule.RULE)) {
            var document = get(service.client(user).open(id, DemoRule.TYPE));
            document.onRejectedEdit(rejected -> reasons.add(rejected.reason()));
            document.edit(order -> order.approved().set(true));
            get(service.settled());
            for (int bags : List.of(500, 501)) {
                document.edit(order -> order.sandbags().set(bags));
                get(service.settled());
            }
        }
        return reasons;
    }
}
