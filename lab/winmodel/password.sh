#!/bin/sh
# The password of the modelled machines' SSH accounts. No secret: the manual tells it.
echo "${WINMODEL_PASSWORD-Practice.2026}"
