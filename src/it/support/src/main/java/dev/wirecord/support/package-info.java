/** Helpers for the tests of all modules. They depend on no other module, so that the runtime's tests can use them. */
package dev.wirecord.support;
