/**
 * Frames, which add the size prefix and the header to a message.
 *
 * <p>Programs start with {@link dev.wirecord.frame.Frames}, and split a byte stream with
 * {@link dev.wirecord.frame.FrameDecoder}. A {@link dev.wirecord.frame.RequestFrame} has a
 * {@link dev.wirecord.frame.RequestHeader}, and a {@link dev.wirecord.frame.ResponseFrame} has a
 * {@link dev.wirecord.frame.ResponseHeader}. {@link dev.wirecord.frame.HeaderVersions} selects their versions. Tools
 * use {@link dev.wirecord.frame.FrameBytes} to frame a body that is already encoded. A
 * {@link dev.wirecord.frame.FailureFrame} is the response to a failed call of a custom API, and
 * {@link dev.wirecord.frame.CancelApi} has the frames that cancel one.
 */
package dev.wirecord.frame;
