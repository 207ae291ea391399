package dev.wirecord.jmh.value;

import dev.wirecord.jmh.value.CommonEvents.Device;
import dev.wirecord.jmh.value.CommonEvents.Mesh;
import dev.wirecord.jmh.value.CommonEvents.Offer;
import dev.wirecord.jmh.value.CommonEvents.Place;
import dev.wirecord.jmh.value.CommonEvents.Post;
import dev.wirecord.jmh.value.CommonEvents.Product;
import dev.wirecord.jmh.value.CommonEvents.Resource;
import dev.wirecord.jmh.value.CommonEvents.Samples;
import dev.wirecord.jmh.value.CommonEvents.Tape;
import dev.wirecord.jmh.value.CommonEvents.Trade;
import dev.wirecord.jmh.value.CommonEvents.Vertex;
import dev.wirecord.jmh.value.CommonEvents.Visit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Builds the Protobuf messages of the {@link CommonEvents}. */
@NullMarked
final class CommonProtobuf {

    private CommonProtobuf() {}

    static Format<?> format(CommonShape shape, Supplier<?> values) {
        return switch (shape) {
            case NESTED -> ProtobufFormats.of(values, Visit.class, CommonProtobuf::visit, CommonProto.Visit.parser());
            case PROSE -> ProtobufFormats.of(values, Post.class, CommonProtobuf::post, CommonProto.Post.parser());
            case CYRILLIC, JAPANESE ->
                ProtobufFormats.of(values, Offer.class, CommonProtobuf::offer, CommonProto.Offer.parser());
            case MAP ->
                ProtobufFormats.of(values, Resource.class, CommonProtobuf::resource, CommonProto.Resource.parser());
            case URIS ->
                ProtobufFormats.of(values, Product.class, CommonProtobuf::product, CommonProto.Product.parser());
            case FLOATS -> ProtobufFormats.of(values, Mesh.class, CommonProtobuf::mesh, CommonProto.Mesh.parser());
            case INTEGERS -> ProtobufFormats.of(values, Tape.class, CommonProtobuf::tape, CommonProto.Tape.parser());
            case NUMBER_LISTS ->
                ProtobufFormats.of(values, Samples.class, CommonProtobuf::samples, CommonProto.Samples.parser());
        };
    }

    private static CommonProto.Visit visit(Visit visit) {
        Device device = visit.device();
        Place place = visit.place();
        return CommonProto.Visit.newBuilder()
                .setId(visit.id())
                .setUser(visit.user())
                .setMillis(visit.millis())
                .setDevice(CommonProto.Device.newBuilder()
                        .setOs(device.os())
                        .setBrowser(device.browser())
                        .setWidth(device.width())
                        .setHeight(device.height()))
                .setPlace(CommonProto.Place.newBuilder()
                        .setCountry(place.country())
                        .setCity(place.city())
                        .setLatitude(place.latitude())
                        .setLongitude(place.longitude()))
                .build();
    }

    private static CommonProto.Post post(Post post) {
        return CommonProto.Post.newBuilder()
                .setId(post.id())
                .setTitle(post.title())
                .setBody(post.body())
                .build();
    }

    private static CommonProto.Offer offer(Offer offer) {
        return CommonProto.Offer.newBuilder()
                .setSku(offer.sku())
                .setTitle(offer.title())
                .setSlug(offer.slug())
                .setCity(offer.city())
                .setCurrency(offer.currency())
                .setSeller(offer.seller())
                .build();
    }

    private static CommonProto.Resource resource(Resource resource) {
        return CommonProto.Resource.newBuilder()
                .setId(resource.id())
                .putAllLabels(resource.labels())
                .build();
    }

    private static CommonProto.Product product(Product product) {
        return CommonProto.Product.newBuilder()
                .setSku(product.sku())
                .setTitle(product.title())
                .setCents(product.cents())
                .setPage(product.page().toString())
                .setImage(product.image().toString())
                .setReviews(product.reviews().toString())
                .build();
    }

    private static CommonProto.Mesh mesh(Mesh mesh) {
        CommonProto.Mesh.Builder builder = CommonProto.Mesh.newBuilder().setId(mesh.id());
        for (Vertex vertex : mesh.vertices()) {
            builder.addVertices(CommonProto.Vertex.newBuilder()
                    .setX(vertex.x())
                    .setY(vertex.y())
                    .setZ(vertex.z()));
        }
        return builder.build();
    }

    private static CommonProto.Tape tape(Tape tape) {
        CommonProto.Tape.Builder builder = CommonProto.Tape.newBuilder().setId(tape.id());
        for (Trade trade : tape.trades()) {
            builder.addTrades(CommonProto.Trade.newBuilder()
                    .setTime(trade.time())
                    .setCents(trade.cents())
                    .setQuantity(trade.quantity())
                    .setVenue(trade.venue()));
        }
        return builder.build();
    }

    private static CommonProto.Samples samples(Samples samples) {
        return CommonProto.Samples.newBuilder()
                .setId(samples.id())
                .addAllTimes(samples.times())
                .addAllValues(samples.values())
                .addAllCounts(samples.counts())
                .build();
    }
}
