apiVersion: v2
name: quorate
description: A replicated key-value store over plain HTTP with a write quorum per write
type: application
version: 2.1.0
appVersion: 2.1.0
kubeVersion: ">=1.21.0-0"
