package dev.wirecord.processor.released;

import static dev.wirecord.processor.released.Releases.message;
import static dev.wirecord.processor.released.Releases.struct;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A message that is edited at random, with few enough names that they are reused. */
final class RandomSchema {

    private static final List<String> NAMES =
            List.of("Id", "Name", "Size", "SizeV1", "Class", "Cars", "Lag", "Key", "Old", "Next");
    private static final List<String> SCALARS = List.of("int8", "int32", "int64", "string", "uuid", "bytes", "[]int32");

    /** A field, whose {@code about} identifies it through all edits. */
    private static final class Field {
        private final int id;
        private final int since;
        private final List<Field> fields = new ArrayList<>();
        private String name = "";
        private String type = "";
        private String until = "+";
        private boolean key;

        Field(int id, int since) {
            this.id = id;
            this.since = since;
        }
    }

    private final String name;
    private final Random random;
    private final List<Field> body = new ArrayList<>();
    private int latest;
    private int ids;

    RandomSchema(String name, Random random) {
        this.name = name;
        this.random = random;
        IntStream.range(0, 5).forEach(i -> add(pick(structs())));
    }

    /** Adds a version, and makes edits that leave the bytes of the others as they are. */
    void editCompatibly() {
        latest++;
        for (int i = 0; i < 3; i++) {
            List<Field> struct = pick(structs());
            if (struct.isEmpty() || random.nextInt(3) == 0) {
                add(struct);
                continue;
            }
            Field field = pick(struct);
            switch (random.nextInt(4)) {
                // A name is not given to another field of a version that had it: that is a reordering.
                case 0 -> field.name = "Renamed" + ids++;
                case 1 -> field.type = isStruct(field) ? field.type.replaceFirst("[A-Z].*", structName()) : field.type;
                case 2 ->
                    field.key = !field.key && !struct.equals(body) && !isStruct(field) && !field.type.startsWith("[]");
                default ->
                    field.until = field.until.equals("+") && field.since < latest && !isStruct(field)
                            ? "-" + (latest - 1)
                            : field.until;
            }
        }
    }

    /** Removes a field, changes its type, or moves it into another struct. */
    void editInPlace() {
        List<Field> struct = pick(structs());
        if (struct.isEmpty()) {
            return;
        }
        Field field = struct.remove(random.nextInt(struct.size()));
        switch (random.nextInt(3)) {
            case 0 -> {
                field.name = freeName(body);
                field.key = false;
                body.add(field);
            }
            case 1 -> {
                field.type = pick(SCALARS);
                field.key = false;
                field.fields.clear();
                struct.add(field);
            }
            default -> {}
        }
    }

    String text() {
        return message(name + " data 0-" + latest + (latest < 2 ? "" : " 'flexibleVersions': '2+'"), texts(body));
    }

    private static String[] texts(List<Field> fields) {
        return fields.stream()
                .map(field -> {
                    String head = "%s %s %d%s 'about': 'Field %d.', 'mapKey': %b"
                            .formatted(field.name, field.type, field.since, field.until, field.id, field.key);
                    return isStruct(field) ? struct(head + ",", texts(field.fields)) : head;
                })
                .toArray(String[]::new);
    }

    private void add(List<Field> struct) {
        Field field = new Field(ids++, latest);
        field.name = freeName(struct);
        field.type = random.nextInt(3) == 0 ? pick(List.of("", "[]")) + structName() : pick(SCALARS);
        struct.add(random.nextInt(struct.size() + 1), field);
    }

    private String freeName(List<Field> struct) {
        String free = pick(NAMES);
        return struct.stream().anyMatch(field -> field.name.equals(free)) ? free + ids++ : free;
    }

    private String structName() {
        String free = pick(List.of("Car", "CarStruct", "Lane", "List", "Key"));
        return structs().stream()
                        .flatMap(List::stream)
                        .anyMatch(field -> field.type.replace("[]", "").equals(free))
                ? free + ids++
                : free;
    }

    private List<List<Field>> structs() {
        List<List<Field>> structs = new ArrayList<>(List.of(body));
        for (int i = 0; i < structs.size(); i++) {
            structs.get(i).stream().filter(RandomSchema::isStruct).forEach(field -> structs.add(field.fields));
        }
        return structs;
    }

    private static boolean isStruct(Field field) {
        return field.type.matches("(\\[])?[A-Z].*");
    }

    private <E> E pick(List<E> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
