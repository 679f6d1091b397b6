package dev.thalweg.dds.internal;

/** A data structure whose operations have a result only when they are sequenced, so that a draft cannot edit it. */
public interface Coordinating {}
