package org.example.rental;

import dev.wirecord.flink.WirecordTypeInfo;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.util.Collector;

/** A job that reports whether each state holds the expected events for an id, and then stores them. */
public final class Fleet {

    private Fleet() {}

    /** Adds the operator, and returns its reports, such as "station value 3: restored". */
    public static DataStream<String> define(DataStream<Long> ids) {
        return ids.keyBy(id -> Station.of(id.intValue()), WirecordTypeInfo.of(Station.class))
                .flatMap(new EventState())
                .uid("station");
    }

    private static String report(String state, long id, Object expected, Object actual) {
        return "station " + state + " " + id + ": " + (expected.equals(actual) ? "restored" : "found " + actual);
    }

    private static final class EventState extends RichFlatMapFunction<Long, String> {
        private static final long serialVersionUID = 1L;

        @Override
        public void flatMap(Long id, Collector<String> out) throws Exception {
            List<Object> examples = List.copyOf(Examples.byFileName().values());
            Booking booking = BookingBuilder.from((Booking) examples.get(id.intValue() % 5))
                    .mileage(id)
                    .build();
            List<Damage> damages =
                    examples.subList(5, 8).stream().map(Damage.class::cast).toList();

            ValueState<Booking> value = getRuntimeContext()
                    .getState(new ValueStateDescriptor<>("value", WirecordTypeInfo.of(Booking.class)));
            out.collect(report("value", id, booking, value.value()));
            value.update(booking);

            ListState<Damage> list = getRuntimeContext()
                    .getListState(new ListStateDescriptor<>("list", WirecordTypeInfo.of(Damage.class)));
            List<Damage> elements = new ArrayList<>();
            list.get().forEach(elements::add);
            out.collect(report("list", id, damages, elements));
            list.update(damages);

            MapState<Station, Damage> map = getRuntimeContext()
                    .getMapState(new MapStateDescriptor<>(
                            "map", WirecordTypeInfo.of(Station.class), WirecordTypeInfo.of(Damage.class)));
            Station next = Station.of(id.intValue() + 1);
            out.collect(report("map", id, Examples.REPORTED, map.get(next)));
            map.put(next, Examples.REPORTED);
        }
    }
}
