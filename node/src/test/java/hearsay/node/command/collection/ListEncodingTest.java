package hearsay.node.command.collection;

import static hearsay.node.Conversation.conversation;

import org.junit.jupiter.api.Test;

class ListEncodingTest {

    /// In Redis 7.0 every list is a quicklist.
    @Test
    void short_lists_are_listpacks_and_long_ones_quicklists() {
        conversation(
                """
                > CONFIG SET list-max-listpack-size 4
                OK
                > RPUSH l 1 2 3 4
                (integer) 4
                > OBJECT ENCODING l
                "listpack"
                > RPUSH l 5
                (integer) 5
                > OBJECT ENCODING l
                "quicklist"
                > LPOP l 2
                1) "1"
                2) "2"
                > OBJECT ENCODING l
                "quicklist"
                > LPOP l
                "3"
                > OBJECT ENCODING l
                "quicklist"
                > LPOP l
                "4"
                > OBJECT ENCODING l
                "listpack"
                > LINSERT l AFTER none x
                (integer) -1
                > RPUSH m 1 2 3 4
                (integer) 4
                > LINSERT m AFTER none x
                (integer) -1
                > OBJECT ENCODING m
                "quicklist"
                """);
    }
}
