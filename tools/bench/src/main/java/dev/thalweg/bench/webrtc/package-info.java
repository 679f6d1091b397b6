/** The latency between peers in browsers, compared with y-webrtc. */
@NullMarked
package dev.thalweg.bench.webrtc;

import org.jspecify.annotations.NullMarked;
