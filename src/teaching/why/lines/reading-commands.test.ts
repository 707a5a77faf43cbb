import { expect, test } from "vitest"
import { onlyReads } from "./reading-commands.ts"

test.each([
  "kubectl get pods | grep web",
  "kubectl -n shop describe pod web",
  "k rollout status deployment web; k get pods",
  "curl -s http://web",
  "cat web.yaml | kubectl diff -f -",
])("%s only reads", (line) => expect(onlyReads(line)).toBe(true))

test.each([
  "kubectl get pod web -o yaml | kubectl replace -f -",
  "kubectl get pods && kubectl delete pod web",
  "kubectl rollout undo deployment web",
  "curl -X DELETE localhost:8001/api/v1/namespaces/shop",
  "mkdir logs",
])("%s changes something", (line) => expect(onlyReads(line)).toBe(false))
