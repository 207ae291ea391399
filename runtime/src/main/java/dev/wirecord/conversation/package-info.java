/**
 * Connection-level protocol logic without sockets. {@link dev.wirecord.conversation.Conversation} pairs responses with requests,
 * knows which requests get no response, and keeps responses in order. {@link dev.wirecord.conversation.ErrorResponses} creates an
 * error response for any request, or the frame that makes a client throw a {@link
 * dev.wirecord.conversation.CallFailedException}. Applications on Netty, Vert.x or NIO pass them the frames from {@link
 * dev.wirecord.frame.FrameDecoder}.
 */
@NullMarked
package dev.wirecord.conversation;

import org.jspecify.annotations.NullMarked;
