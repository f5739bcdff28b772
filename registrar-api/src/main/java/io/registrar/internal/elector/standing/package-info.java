/** What a master thinks of itself: one value, and the events that change it. */
package io.registrar.internal.elector.standing;
