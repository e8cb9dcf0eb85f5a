# Without appProtocol, a service mesh takes the port's name for its protocol.
- {op: add, path: /spec/ports/0/appProtocol, value: https}
