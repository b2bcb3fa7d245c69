package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.AtMost;
import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Disturbance;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.naive.StockWithoutTransaction;
import hearsay.client.pattern.stock.StockByScript;
import hearsay.client.pattern.stock.StockByWatch;
import java.util.List;
import java.util.Set;

/// Demonstrates inventory updates: buyers compete for the last units of an article.
public final class InventoryDemo implements Demonstration {

    private static final String ARTICLE = "stock";
    private static final String SALE_LABEL = "was sold a piece of";

    private final int initialStock;
    private final String strategy;
    private int orderNumber;

    /// Settings: `pieces` is the initial stock; `by` is `script`, `watch` or `naive`.
    public InventoryDemo(Settings settings) {
        initialStock = Math.toIntExact(settings.whole("pieces", 100));
        strategy = settings.text("by", "script");
        if (!List.of("script", "watch", "naive").contains(strategy))
            throw new IllegalArgumentException(
                    "by: '%s' is unknown; expected script, watch or naive".formatted(strategy));
    }

    @Override
    public void work(Worker worker) {
        if (worker.number() == 0 && orderNumber == 0) addInitialStock(worker);
        // An order that got no reply is retried with the same order number.
        if (buy(worker, worker.number() + "-" + orderNumber))
            worker.notes(SALE_LABEL, ARTICLE, orderNumber);
        orderNumber++;
    }

    private void addInitialStock(Worker worker) {
        if (strategy.equals("naive"))
            new StockWithoutTransaction(worker.redis(), ARTICLE).add(initialStock);
        else new StockByScript(worker.redis(), ARTICLE).add(initialStock);
        orderNumber = 1;
    }

    private boolean buy(Worker worker, String orderId) {
        var redis = worker.redis();
        return switch (strategy) {
            case "script" -> new StockByScript(redis, ARTICLE).take(orderId, 1);
            case "watch" -> new StockByWatch(redis, worker.world(), ARTICLE).take(orderId, 1);
            default -> new StockWithoutTransaction(redis, ARTICLE).take(1);
        };
    }

    @Override
    public List<Promise> promises() {
        var noOverselling = new AtMost(SALE_LABEL, initialStock, "pieces were sold");
        return List.of(noOverselling.unless(Set.of(Disturbance.FAILOVER, Disturbance.RESTART)));
    }
}
