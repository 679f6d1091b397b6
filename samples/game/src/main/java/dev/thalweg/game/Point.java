package dev.thalweg.game;

import dev.thalweg.json.JsonObject;

/** A position, measured from the top left corner of the field. */
record Point(double x, double y) {
    double distance(Point other) {
        return Math.sqrt((x - other.x) * (x - other.x) + (y - other.y) * (y - other.y));
    }

    /** Returns the position after a step towards a target, or away from it if the step is negative. */
    Point towards(Point target, double step) {
        double distance = distance(target);
        double share = distance == 0 ? 0 : Math.min(step / distance, 1);
        return new Point(x + (target.x - x) * share, y + (target.y - y) * share);
    }

    /** Starts an object with the coordinates, without their fractions. */
    JsonObject.Builder toJson() {
        return JsonObject.builder().put("x", (int) x).put("y", (int) y);
    }
}
