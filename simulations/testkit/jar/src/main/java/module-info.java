/// Real Redis nodes for tests, with fault injection.
module hearsay.testkit {
    requires static org.jspecify;
    requires static org.junit.jupiter.api;
    requires static org.junit.platform.commons;
    requires static spring.beans;
    requires static spring.boot;
    requires static spring.boot.autoconfigure;
    requires static spring.boot.data.redis;
    requires static spring.context;
    requires static spring.core;
    requires static spring.test;

    exports hearsay.simulations.junit;
    exports hearsay.client.connection;
    exports hearsay.gossip.bus;
    exports hearsay.gossip.model;
    exports hearsay.rules;

    // Exported only for the nodes, whose class loader puts them in an unnamed module.
    exports hearsay.gossip.routing;
    exports hearsay.node.resp;
    exports hearsay.simulations.testkit.hosting;
    exports hearsay.simulations.reply;

    opens hearsay.simulations.junit;
}
