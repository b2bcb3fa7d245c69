package hearsay.node.keyspace;

import hearsay.node.encoding.Heap;
import hearsay.node.encoding.ListCursor;
import hearsay.node.encoding.Listpack;
import hearsay.node.encoding.PackedThreshold;
import hearsay.node.encoding.Quicklist;
import hearsay.node.encoding.Quicklist.NodeContent;
import hearsay.node.encoding.Quicklist.NodeVisitor;
import hearsay.node.resp.Replies;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A list: strings in insertion order.
///
/// As in Redis, a short list is a single `listpack` and a long one a `quicklist`. A list converts
/// to a quicklist when it [grows][#convertBeforeGrowth] beyond `list-max-listpack-size`, and
/// converts back only when it has [shrunk][#convertAfterShrink] to half of that. The modifying
/// command triggers the conversion, because the list does not know the setting.
///
/// Indices are zero-based and must refer to existing elements.
public final class ListValue implements Value {

    private static final long MEMORY = Heap.objectSize(2 * 4);

    private Listpack listpack;
    private @Nullable Quicklist quicklist;

    public ListValue() {
        this(new Listpack());
    }

    /// Creates a listpack-encoded list. Takes ownership of the listpack.
    public ListValue(Listpack elements) {
        listpack = elements;
    }

    /// Creates a quicklist-encoded list.
    public ListValue(Quicklist elements) {
        listpack = NO_LISTPACK;
        quicklist = elements;
    }

    /// Placeholder for the listpack while the list is a quicklist. Never modified.
    private static final Listpack NO_LISTPACK = new Listpack();

    public int size() {
        return quicklist == null ? listpack.count() : quicklist.count();
    }

    /// Returns the number of listpacks in the list.
    public int nodeCount() {
        return quicklist == null ? 1 : quicklist.nodeCount();
    }

    // ---- Encoding conversion. ----

    /// Converts to a quicklist if necessary, before `elements` elements totalling `bytes` bytes are
    /// added.
    ///
    /// @param fill `list-max-listpack-size`
    /// @param depth `list-compress-depth`
    /// @param threshold the size from which an element gets a plain quicklist node of its own
    public void convertBeforeGrowth(
            int elements, long bytes, int fill, int depth, PackedThreshold threshold) {
        if (quicklist != null) return;
        if (!Quicklist.isTooLarge(fill, listpack.size() + bytes, listpack.count() + elements))
            return;
        quicklist = new Quicklist(fill, depth, threshold);
        quicklist.append(listpack);
        listpack = NO_LISTPACK;
    }

    /// Converts back to a listpack if the list is small enough. Call after removing or shortening
    /// elements.
    ///
    /// @param fill `list-max-listpack-size`
    public void convertAfterShrink(int fill) {
        var onlyListpack = quicklist == null ? null : quicklist.singleListpack();
        if (onlyListpack == null
                || !Quicklist.isSmall(fill, onlyListpack.size(), onlyListpack.count())) return;
        listpack = onlyListpack;
        quicklist = null;
    }

    /// Converts a newly built, complete list to a listpack if it fits in one.
    ///
    /// @param fill `list-max-listpack-size`
    public void convertIfFits(int fill) {
        var onlyListpack = quicklist == null ? null : quicklist.singleListpack();
        if (onlyListpack == null
                || !Quicklist.isWithin(fill, onlyListpack.size(), onlyListpack.count())) return;
        listpack = onlyListpack;
        quicklist = null;
    }

    // ---- Head and tail operations. ----

    public void push(boolean atHead, byte[] bytes, int offset, int length) {
        if (quicklist != null) {
            quicklist.push(atHead, bytes, offset, length);
        } else if (atHead) {
            listpack.prepend(bytes, offset, length);
        } else {
            listpack.append(bytes, offset, length);
        }
    }

    /// Removes the first or last element and replies with it.
    public void pop(boolean atHead, Replies replies) {
        if (quicklist != null) {
            quicklist.pop(atHead, replies);
        } else {
            int position = atHead ? listpack.first() : listpack.last();
            listpack.reply(position, replies);
            listpack.delete(position);
        }
    }

    /// Returns a cursor at the first or last element that moves towards the other end.
    public ListCursor cursorFromEnd(boolean atHead) {
        return cursorAt(atHead ? 0 : size() - 1, !atHead);
    }

    /// Returns a cursor at `index` that moves towards the tail, or towards the head if `backwards`.
    public ListCursor cursorAt(int index, boolean backwards) {
        if (quicklist != null) return quicklist.cursorAt(index, backwards);
        return new ListCursor(listpack, listpack.seek(index), backwards);
    }

    /// Replies with `elements` consecutive elements, starting at `index`.
    public void reply(int index, int elements, boolean backwards, Replies replies) {
        if (backwards) {
            cursorAt(index, true).reply(elements, replies);
        } else if (quicklist != null) {
            quicklist.reply(index, elements, replies);
        } else {
            listpack.reply(listpack.seek(index), elements, replies);
        }
    }

    // ---- Positional operations. ----

    /// Inserts an element before or after the cursor's element. Invalidates the cursor.
    public void insert(ListCursor cursor, boolean before, byte[] bytes, int offset, int length) {
        if (quicklist != null) {
            quicklist.insert(cursor, before, bytes, offset, length);
        } else if (before) {
            listpack.insertBefore(cursor.position(), bytes, offset, length);
        } else {
            listpack.insertAfter(cursor.position(), bytes, offset, length);
        }
    }

    public void replace(int index, byte[] bytes, int offset, int length) {
        if (quicklist != null) {
            quicklist.replace(quicklist.cursorAt(index, false), bytes, offset, length);
        } else {
            listpack.replace(listpack.seek(index), bytes, offset, length);
        }
    }

    /// Deletes `elements` elements, starting at index `from`.
    public void delete(int from, int elements) {
        if (elements == 0) return;
        if (quicklist != null) {
            quicklist.delete(from, elements);
        } else {
            listpack.delete(listpack.seek(from), elements);
        }
    }

    // ---- Whole-list operations. ----

    /// Visits the list's listpacks in order. The visitor must not modify them.
    public void forEachPack(Consumer<Listpack> visitor) {
        forEachNode((pack, _) -> visitor.accept(pack));
    }

    /// Visits the list's listpacks in order, indicating which are plain nodes holding one large
    /// element.
    public void forEachNode(NodeVisitor visitor) {
        if (quicklist == null) visitor.visit(listpack, false);
        else quicklist.forEachNode(visitor);
    }

    /// Returns an iterator over the list's nodes, valid until the list is modified.
    public Iterator<NodeContent> nodeIterator() {
        return quicklist == null
                ? List.of(new NodeContent(listpack, false)).iterator()
                : quicklist.nodeIterator();
    }

    /// Returns the underlying quicklist, or null if the list is a listpack. Callers must not modify
    /// it.
    public @Nullable Quicklist quicklist() {
        return quicklist;
    }

    /// Returns the number of listpacks in the list.
    public int packCount() {
        return quicklist == null ? 1 : quicklist.nodeCount();
    }

    @Override
    public String type() {
        return "list";
    }

    @Override
    public String encoding() {
        return quicklist == null ? "listpack" : "quicklist";
    }

    @Override
    public long memory() {
        return MEMORY + (quicklist == null ? listpack.memory() : quicklist.memory());
    }

    @Override
    public ListValue copy() {
        return quicklist == null ? new ListValue(listpack.copy()) : new ListValue(quicklist.copy());
    }
}
