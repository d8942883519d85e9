/**
 * libSQL's protocol Hrana over HTTP, in JSON, versions 2 and 3. A client sends requests on a
 * <em>stream</em>, which stands for a connection. Each response has a <em>baton</em>, with which
 * the next request continues the stream.
 */
package dev.lockstep.web.hrana;
