package io.ozone.cli;

/** Supplies {@code ozone iam} as a service. Those commands need the gateway's code, which this module does not use. */
public interface IamGroupProvider {
    Group group();
}
