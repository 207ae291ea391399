package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.StreamsGroupDescribeRequest;
import dev.wirecord.kafka.StreamsGroupDescribeResponse;
import dev.wirecord.kafka.StreamsGroupDescribeResponseBuilder;
import dev.wirecord.kafka.StreamsGroupDescribeResponse_DescribedGroupBuilder;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;

/** Reports that no streams group (KIP-1071) exists, because the mock does not support joining one. */
final class StreamsDescriptions implements Handlers {

    @Override
    public void serve(Apis apis) {
        apis.register(StreamsGroupDescribeRequest.class, this::describe);
    }

    private StreamsGroupDescribeResponse describe(StreamsGroupDescribeRequest request, MockRequestContext context) {
        return new StreamsGroupDescribeResponseBuilder()
                .groups(request.groupIds().stream()
                        .map(id -> new StreamsGroupDescribeResponse_DescribedGroupBuilder()
                                .groupId(id)
                                .errorCode((id.isEmpty() ? KafkaError.INVALID_GROUP_ID : KafkaError.GROUP_ID_NOT_FOUND)
                                        .code())
                                .errorMessage("the mock does not support streams groups")
                                .build())
                        .toList())
                .build();
    }
}
