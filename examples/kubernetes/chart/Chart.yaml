apiVersion: v2
name: garrison
description: Byzantine-resilient training with one parameter server
version: 0.11.0
