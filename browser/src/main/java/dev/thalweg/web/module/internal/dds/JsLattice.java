package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.SharedLattice;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Js;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/**
 * The JavaScript class {@code SharedLattice}: the base class of the CRDTs.
 *
 * @param <E> the type of its events
 */
@JSClass(name = "SharedLattice")
public abstract class JsLattice<E extends ChannelEvent> extends JsChannel<E> {
    private final SharedLattice<?, E> lattice;

    JsLattice(JsContainer container, SharedLattice<?, E> object) {
        super(container, object);
        this.lattice = object;
    }

    /**
     * Merges an operation that was received over another transport than the service.
     *
     * @return whether the state changed
     */
    @JSExport
    public boolean merge(JSObject operation) throws ProtocolException {
        return lattice.merge(Js.value(operation, "operation"));
    }
}
