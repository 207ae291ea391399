/**
 * What holds for any input at all. Each property takes something valid, changes it by chance, and says what must be true
 * of the outcome.
 */
package dev.wirecord.properties;
