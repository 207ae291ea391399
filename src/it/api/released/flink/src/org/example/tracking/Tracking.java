package org.example.tracking;

import dev.wirecord.flink.WirecordTypeInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.java.typeutils.GenericTypeInfo;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.util.Collector;

/** A job that reports whether each state holds the expected value for an id, and then stores that value. */
public final class Tracking {

    private Tracking() {}

    /** Adds the operators, and returns their reports, such as "route value 3: restored". */
    public static DataStream<String> define(DataStream<Long> ids) {
        DataStream<Event> events = ids.map(id -> Event.of(id.intValue()));
        return events.keyBy(Event::route)
                .flatMap(new CodecState("route"))
                .uid("route")
                .union(events.keyBy(event -> DepotKey.of(event.id()))
                        .flatMap(new CodecState("depot"))
                        .uid("depot"))
                .union(events.keyBy(Event::id).map(new KryoState()).uid("kryo"));
    }

    private static String report(String state, Event event, Object expected, Object actual) {
        return state + " " + event.id() + ": " + (expected.equals(actual) ? "restored" : "found " + actual);
    }

    private static final class CodecState extends RichFlatMapFunction<Event, String> {
        private static final long serialVersionUID = 1L;

        private final String name;

        CodecState(String name) {
            this.name = name;
        }

        @Override
        public void flatMap(Event event, Collector<String> out) throws Exception {
            Event expected = Event.of(event.id());

            ValueState<Event> value = getRuntimeContext().getState(new ValueStateDescriptor<>("value", Event.class));
            out.collect(report(name + " value", event, expected, value.value()));
            value.update(event);

            ListState<Event> list = getRuntimeContext()
                    .getListState(new ListStateDescriptor<>("list", WirecordTypeInfo.of(Event.class, "1-2")));
            List<Event> elements = new ArrayList<>();
            list.get().forEach(elements::add);
            out.collect(report(name + " list", event, List.of(expected, expected), elements));
            list.update(List.of(event, event));

            // An Event's hash code differs between JVMs, which is allowed for the key of a MapState.
            MapState<Event, DepotKey> map = getRuntimeContext()
                    .getMapState(new MapStateDescriptor<>(
                            "map", WirecordTypeInfo.of(Event.class), WirecordTypeInfo.of(DepotKey.class, "0")));
            out.collect(report(name + " map", event, DepotKey.of(event.id()), map.get(expected)));
            map.put(event, DepotKey.of(event.id()));
        }
    }

    /** Stores a decoded record with Kryo, as a job without Wirecord's type information does. */
    private static final class KryoState extends RichMapFunction<Event, String> {
        private static final long serialVersionUID = 1L;

        @Override
        public String map(Event event) throws IOException {
            ValueState<RouteKey> value = getRuntimeContext()
                    .getState(new ValueStateDescriptor<>("value", new GenericTypeInfo<>(RouteKey.class)));
            String report = report("kryo value", event, RouteKey.of(event.id()), value.value());
            value.update(event.route());
            return report;
        }
    }
}
