# Secured nodes check their callers themselves, so clients may be in any namespace.
$patch: delete
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
