package dev.wirecord.properties;

import static dev.wirecord.properties.Edit.Acceptance.ALWAYS;
import static dev.wirecord.properties.Edit.Acceptance.NOT_REQUIRED;
import static dev.wirecord.properties.Edit.Acceptance.SOMETIMES;
import static dev.wirecord.properties.TypeEdits.INT64_TIMES;

import dev.wirecord.properties.JavaType.Container.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The kinds of edits of a released message, compatible or not. */
enum Edit {
    ADD_VERSION(ALWAYS, struct(site -> Optional.of(MessageEdits.addVersion(site.declaration())))),
    ADD_FLEXIBLE_VERSION(ALWAYS, struct(MessageEdits::addFlexibleVersion)),
    MAKE_RELEASED_VERSION_FLEXIBLE(NOT_REQUIRED, struct(MessageEdits::makeReleasedVersionFlexible)),
    RESPELL_WITH_OTHER_ANNOTATION(
            ALWAYS, struct(site -> Optional.of(site.declaration().withOtherAnnotation()))),

    ADD_DRAFT_FIELD(ALWAYS, struct(site -> StructEdits.addField(site, false).map(edited -> edited.withDraft(true)))),
    RELEASE_DRAFT(ALWAYS, struct(site -> Optional.of(site.declaration().withDraft(false)))),

    ADD_FIELD(ALWAYS, struct(site -> StructEdits.addField(site, false))),
    ADD_IGNORABLE_FIELD(SOMETIMES, struct(site -> StructEdits.addField(site, true))),
    ADD_FIELD_TO_RELEASED_VERSION(NOT_REQUIRED, struct(StructEdits::addFieldToReleasedVersion)),
    END_FIELD(ALWAYS, field(FieldEdits::end)),
    END_FIELD_IN_RELEASED_VERSION(NOT_REQUIRED, field(FieldEdits::endInReleasedVersion)),
    DELETE_FIELD(NOT_REQUIRED, field(FieldEdits::delete)),
    SWAP_FIELDS(NOT_REQUIRED, struct(StructEdits::swapFields)),
    RENAME_OR_REPLACE_FIELD(NOT_REQUIRED, field(FieldEdits::replace)),
    RENAME_COMPONENT_ONLY(ALWAYS, field(FieldEdits::renameComponentOnly)),
    RENAME_RECORD(ALWAYS, type(CodeEdits::renameRecord)),

    ADD_SCALAR_TAG(ALWAYS, struct(StructEdits::addScalarTag)),
    ADD_RANDOM_TAG(SOMETIMES, struct(StructEdits::addRandomTag)),
    ADD_RECORD_TAG(SOMETIMES, struct(StructEdits::addRecordTag)),
    ADD_NAN_TAG(SOMETIMES, struct(StructEdits::addNanTag)),
    ADD_TAG_TO_LATEST_VERSION(SOMETIMES, struct(StructEdits::addTagToLatestVersion)),
    ADD_TAG_WITH_VERSIONED_LAYOUT(NOT_REQUIRED, struct(StructEdits::addTagWithVersionedLayout)),
    TAG_FIELD_IN_NEW_VERSION(ALWAYS, field(FieldEdits::tagInNewVersion)),
    SWAP_TAGS(NOT_REQUIRED, struct(StructEdits::swapTags)),
    RETIRE_TAG(ALWAYS, field(FieldEdits::retireTag)),
    RETIRE_UNTAGGED_FIELD(SOMETIMES, field(FieldEdits::retireUntagged)),
    RESTORE_RETIRED_FIELD(SOMETIMES, struct(StructEdits::restoreRetiredField)),
    REUSE_RETIRED_TAG(NOT_REQUIRED, struct(StructEdits::reuseRetiredTag)),
    DELETE_RETIRED_FIELD(NOT_REQUIRED, struct(StructEdits::deleteRetiredField)),
    REPLACE_FIELD_IN_RETIRED_TAG(NOT_REQUIRED, inRetiredTag(field(FieldEdits::replace))),
    ADD_VERSIONED_LAYOUT_TO_RETIRED_TAG(
            NOT_REQUIRED,
            inRetiredTag(struct(site -> StructEdits.addTagWithVersionedLayout(site)
                    .filter(edited -> site.struct().keepsUnknownTags())))),
    ADD_RETIRED_TAG_WITH_VERSIONED_LAYOUT(NOT_REQUIRED, struct(StructEdits::addRetiredTagWithVersionedLayout)),
    ADD_TAGGED_FIELDS(ALWAYS, struct(site -> StructEdits.setKeepsUnknownTags(site, true))),
    REMOVE_TAGGED_FIELDS(ALWAYS, struct(site -> StructEdits.setKeepsUnknownTags(site, false))),

    TOGGLE_IGNORABLE(ALWAYS, field(FieldEdits::toggleIgnorable)),
    CHANGE_DEFAULT(SOMETIMES, field(FieldEdits::changeDefault)),
    TOGGLE_NULLABLE(NOT_REQUIRED, field(FieldEdits::toggleNullable)),
    ALLOW_NULL_IN_NEW_VERSION(ALWAYS, field(FieldEdits::allowNullInNewVersion)),
    NULLABLE_TO_OPTIONAL(SOMETIMES, field(FieldEdits::nullableToOptional)),
    OPTIONAL_TO_NULLABLE(SOMETIMES, field(FieldEdits::optionalToNullable)),
    DEFAULT_TO_ABSENT(ALWAYS, field(FieldEdits::reserveDefault)),
    ABSENT_TO_DEFAULT(ALWAYS, field(FieldEdits::releaseAbsent)),
    CHANGE_ABSENT(NOT_REQUIRED, field(FieldEdits::changeAbsent)),

    ADD_CONSTANT(SOMETIMES, type(site -> CodeEdits.addConstant(site, true))),
    ADD_CONSTANT_WITHOUT_FALLBACK(NOT_REQUIRED, type(site -> CodeEdits.addConstant(site, false))),
    REMOVE_CONSTANT(NOT_REQUIRED, type(CodeEdits::removeConstant)),
    REMOVE_OPEN_CONSTANT(SOMETIMES, type(CodeEdits::removeOpenConstant)),
    RENAME_CONSTANT_WITH_CODE(ALWAYS, type(site -> CodeEdits.renameConstant(site, true))),
    RENAME_CONSTANT_WITHOUT_CODE(NOT_REQUIRED, type(site -> CodeEdits.renameConstant(site, false))),
    REVERSE_CODES(NOT_REQUIRED, type(CodeEdits::reverseCodes)),
    ADD_ENUM_FALLBACK(ALWAYS, type(site -> CodeEdits.setEnumFallback(site, true))),
    REMOVE_ENUM_FALLBACK(ALWAYS, type(site -> CodeEdits.setEnumFallback(site, false))),
    ENUM_TO_OPEN_ENUM(ALWAYS, type(TypeEdits::toOpenEnum)),
    OPEN_ENUM_TO_ENUM(SOMETIMES, type(TypeEdits::fromOpenEnum)),
    ADD_CASE(SOMETIMES, type(site -> CodeEdits.addCase(site, true))),
    ADD_CASE_WITHOUT_FALLBACK(NOT_REQUIRED, type(site -> CodeEdits.addCase(site, false))),
    ADD_CASE_WITH_VERSIONED_LAYOUT(NOT_REQUIRED, type(CodeEdits::addCaseWithVersionedLayout)),
    REMOVE_CASE(NOT_REQUIRED, type(CodeEdits::removeCase)),
    RENAME_CASE(ALWAYS, type(CodeEdits::renameCase)),
    REVERSE_CASES(NOT_REQUIRED, type(CodeEdits::reverseCases)),
    ADD_SEALED_FALLBACK(ALWAYS, type(site -> CodeEdits.setSealedFallback(site, true))),
    REMOVE_SEALED_FALLBACK(ALWAYS, type(site -> CodeEdits.setSealedFallback(site, false))),

    ADD_TIME_ADAPTER(NOT_REQUIRED, type(TypeEdits::addTimeAdapter)),
    REMOVE_TIME_ADAPTER(NOT_REQUIRED, type(TypeEdits::removeTimeAdapter)),
    REPLACE_TIME_ADAPTER(NOT_REQUIRED, type(TypeEdits::replaceTimeAdapter)),
    ADD_WRAPPING_ADAPTER(NOT_REQUIRED, type(site -> TypeEdits.wrap(site, true))),
    REMOVE_WRAPPING_ADAPTER(NOT_REQUIRED, type(site -> TypeEdits.unwrap(site, true))),

    WRAP(ALWAYS, type(site -> TypeEdits.wrap(site, false))),
    UNWRAP(ALWAYS, type(site -> TypeEdits.unwrap(site, false))),
    TOGGLE_BOX(ALWAYS, type(TypeEdits::toggleBox)),
    LIST_TO_ARRAY(ALWAYS, container(Kind.LIST, Kind.ARRAY)),
    ARRAY_TO_LIST(ALWAYS, container(Kind.ARRAY, Kind.LIST)),
    LIST_TO_COLLECTION(ALWAYS, container(Kind.LIST, Kind.COLLECTION)),
    LIST_TO_SET(NOT_REQUIRED, container(Kind.LIST, Kind.SET)),
    SET_TO_LIST(NOT_REQUIRED, container(Kind.SET, Kind.LIST)),
    LIST_TO_MAP(SOMETIMES, type(site -> TypeEdits.toMap(site, Kind.LIST))),
    SET_TO_MAP(NOT_REQUIRED, type(site -> TypeEdits.toMap(site, Kind.SET))),
    MAP_TO_LIST(NOT_REQUIRED, type(site -> TypeEdits.fromMap(site, Kind.LIST))),
    MAP_TO_SET(NOT_REQUIRED, type(site -> TypeEdits.fromMap(site, Kind.SET))),
    FLOAT_TO_DOUBLE(NOT_REQUIRED, scalar(Scalar.FLOAT, Scalar.DOUBLE)),
    DOUBLE_TO_FLOAT(NOT_REQUIRED, scalar(Scalar.DOUBLE, Scalar.FLOAT)),
    INT_TO_LONG(NOT_REQUIRED, scalar(Scalar.INT, Scalar.LONG)),
    INT_TO_DATE(SOMETIMES, scalar(Scalar.INT, Scalar.DATE)),
    LONG_TO_TIME(SOMETIMES, type(site -> TypeEdits.scalar(site, List.of(Scalar.LONG), INT64_TIMES))),
    TIME_TO_LONG(ALWAYS, type(site -> TypeEdits.scalar(site, INT64_TIMES, List.of(Scalar.LONG)))),
    CHANGE_TIME_UNIT(NOT_REQUIRED, type(site -> TypeEdits.scalar(site, INT64_TIMES, INT64_TIMES))),
    DATE_TIME_TO_EXACT_INSTANT(NOT_REQUIRED, scalar(Scalar.DATE_TIME, Scalar.EXACT_INSTANT)),
    SHORT_TO_KAFKA_ERROR(SOMETIMES, scalar(Scalar.SHORT, Scalar.ERROR)),
    KAFKA_ERROR_TO_SHORT(ALWAYS, scalar(Scalar.ERROR, Scalar.SHORT)),
    PLAIN_TO_ENUM(SOMETIMES, type(TypeEdits::plainToEnum)),
    ENUM_TO_PLAIN(ALWAYS, type(TypeEdits::enumToPlain)),
    BYTES_TO_LONG_TEXT(ALWAYS, scalar(Scalar.BYTE_ARRAY, Scalar.LONG_TEXT)),
    LONG_TEXT_TO_BYTES(ALWAYS, scalar(Scalar.LONG_TEXT, Scalar.BYTE_BUFFER)),
    FLEXIBLE_STRING_TO_LONG_TEXT(SOMETIMES, type(TypeEdits::flexibleStringToLongText)),
    STRING_TO_LONG_TEXT(NOT_REQUIRED, scalar(Scalar.STRING, Scalar.LONG_TEXT)),
    STRING_TO_URI(NOT_REQUIRED, scalar(Scalar.STRING, Scalar.LINK)),
    EXACT_INSTANT_TO_DURATION(NOT_REQUIRED, scalar(Scalar.EXACT_INSTANT, Scalar.EXACT_DURATION)),
    BUILT_IN_STRUCT_TO_RECORD(NOT_REQUIRED, type(TypeEdits::builtInStructToRecord)),
    SEALED_TO_RECORD(NOT_REQUIRED, type(TypeEdits::sealedToRecord)),
    TO_RANDOM_TYPE(NOT_REQUIRED, type(TypeEdits::toRandomType));

    /** Whether the lock must accept an edit. Whatever it accepts must pass the same checks. */
    enum Acceptance {
        ALWAYS,
        /** Compatible in some places or after some edits, so a run must have an accepted one. */
        SOMETIMES,
        NOT_REQUIRED
    }

    /** Returns the results of an edit in a record, or in those of its fields that {@code isChosen} accepts. */
    @FunctionalInterface
    private interface Editor {
        Stream<Optional<Declaration>> apply(StructSite site, Predicate<Field> isChosen);
    }

    final Acceptance acceptance;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Editor editor;

    Edit(Acceptance acceptance, Editor editor) {
        this.acceptance = acceptance;
        this.editor = editor;
    }

    /** Returns the valid declarations that the edit makes in the record, or in the chosen fields of it. */
    Stream<Declaration> apply(StructSite site, Predicate<Field> isChosen) {
        return editor.apply(site, isChosen)
                .flatMap(Optional::stream)
                .filter(edited -> !edited.equals(site.declaration()) && TypeRules.isValid(edited));
    }

    private static Editor struct(Function<StructSite, Optional<Declaration>> edit) {
        return (site, isChosen) -> Stream.of(edit.apply(site));
    }

    private static Editor field(Function<FieldSite, Optional<Declaration>> edit) {
        return (site, isChosen) -> fields(site, isChosen).map(edit);
    }

    private static Editor type(Function<TypeSite, Optional<Declaration>> edit) {
        return (site, isChosen) ->
                fields(site, isChosen).flatMap(field -> field.types().stream()).map(edit);
    }

    private static Editor inRetiredTag(Editor editor) {
        return (site, isChosen) -> site.retiredRecords().flatMap(inner -> editor.apply(inner, field -> true));
    }

    private static Editor container(Kind from, Kind to) {
        return type(site -> TypeEdits.container(site, from, to));
    }

    private static Editor scalar(Scalar from, Scalar to) {
        return type(site -> TypeEdits.scalar(site, List.of(from), List.of(to)));
    }

    private static Stream<FieldSite> fields(StructSite site, Predicate<Field> isChosen) {
        return site.fields().stream().filter(field -> isChosen.test(field.field()));
    }
}
