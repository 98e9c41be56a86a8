apiVersion: v2
name: kittenfs
description: An object store with an S3 API, on one machine or three.
version: 1.3.0
appVersion: 1.3.0
