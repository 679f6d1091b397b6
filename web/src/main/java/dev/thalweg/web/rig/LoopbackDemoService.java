package dev.thalweg.web.rig;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.loopback.internal.LoopbackOptions;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.platform.Platform;
import dev.thalweg.web.link.ConditionedService;
import dev.thalweg.web.link.Link;
import dev.thalweg.web.link.LinkObserver;

/** A service inside the page, with the same sequencer as the server. Its documents are lost when the page is closed. */
final class LoopbackDemoService implements DemoService {
    private final LoopbackService service;

    LoopbackDemoService(Platform platform) {
        this.service = LoopbackService.automatic(platform.timers(), platform.ids(), LoopbackOptions.DEFAULT);
    }

    @Override
    public ServiceFactory service(String user, Link link, LinkObserver observer) {
        return new ConditionedService(service.link(), link, observer);
    }

    @Override
    public String note() {
        return "no server: ordering in this page";
    }

    @Override
    public String address() {
        return "";
    }
}
