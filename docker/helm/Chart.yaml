apiVersion: v2
name: kittenfs
description: An object store with an S3 API, on one machine or three.
version: 2.0.0
appVersion: 2.0.0
