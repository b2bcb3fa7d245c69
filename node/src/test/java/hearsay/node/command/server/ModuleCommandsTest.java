package hearsay.node.command.server;

import static hearsay.node.Conversation.conversation;

import hearsay.node.Conversation;
import hearsay.node.TestNode;
import org.junit.jupiter.api.Test;

class ModuleCommandsTest {

    @Test
    void there_is_no_module_and_clients_may_load_none() {
        conversation(
                """
                > MODULE LIST
                (empty array)
                > MODULE LOAD /tmp/some.so
                (error) ERR MODULE command not allowed. If the enable-module-command option is set to "local", you can run it from a local connection, otherwise you need to set this option in the configuration file, and then restart the server.
                """);
    }

    @Test
    void a_node_that_may_load_modules_has_none_that_it_can() {
        var node = new TestNode("--enable-module-command", "yes");
        new Conversation(node)
                .hold(
                        """
                        > MODULE LOAD /tmp/some.so
                        (error) ERR Error loading the extension. Please check the server logs.
                        > MODULE LOADEX /tmp/some.so CONFIG a b
                        (error) ERR Error loading the extension. Please check the server logs.
                        > MODULE UNLOAD some
                        (error) ERR Error unloading module: no such module with that name
                        > DEBUG SLEEP 0
                        (error) ERR DEBUG command not allowed. If the enable-debug-command option is set to "local", you can run it from a local connection, otherwise you need to set this option in the configuration file, and then restart the server.
                        """);
    }
}
