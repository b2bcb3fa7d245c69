package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Page data that plots metrics against one setting, such as the number of nodes: our curves
/// alongside those that others have published.
///
/// @param description the question, in one sentence
/// @param command the command that reproduces all runs
/// @param setting the label of the horizontal axis
public record CurvesData(
        String title, String description, String command, String setting, List<Plot> plots)
        implements PageData {

    /// The curves of one metric.
    ///
    /// @param metric the label of the vertical axis, with its unit
    public record Plot(String metric, List<Curve> curves) {}

    /// @param source the URL of the publication; empty for our own curves
    /// @param points the metric for each value of the setting; infinite if the event never occurred
    public record Curve(String name, String source, SortedMap<Double, Double> points) {}

    @Override
    public String summary() {
        return "%s\n%s\n\nEnable JavaScript to see the curves. To reproduce: %s"
                .formatted(title, description, command);
    }

    @Override
    public String json() {
        return PageData.header("curves", title, description, command)
                .put("setting", setting)
                .put("plots", plots.stream().map(CurvesData::json).toList())
                .toString();
    }

    private static JsonObject json(Plot plot) {
        return new JsonObject()
                .put("figure", plot.metric())
                .put("curves", plot.curves().stream().map(CurvesData::json).toList());
    }

    private static JsonObject json(Curve curve) {
        List<@Nullable Double> yValues = new ArrayList<>();
        for (double y : curve.points().values()) yValues.add(Double.isFinite(y) ? y : null);
        return new JsonObject()
                .put("name", curve.name())
                .put("source", curve.source())
                .put("x", curve.points().keySet())
                .put("y", yValues);
    }
}
