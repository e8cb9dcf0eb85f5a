apiVersion: v2
name: quorate
description: A replicated key-value store over plain HTTP with a write quorum per write
type: application
version: 1.6.0
appVersion: 1.6.0
kubeVersion: ">=1.21.0-0"
