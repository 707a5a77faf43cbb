import { expect, test } from "vitest"
import { onlyReads } from "./reading-commands.ts"

test.each([
  "kubectl get pods | grep web",
  "kubectl -n shop describe pod web",
  "k rollout status deployment web; k get pods",
  "curl -s http://web",
  "curl -s 'http://web/?a=1&b=2' 2>&1 | tail -n 1",
  "kubectl get pods -o json | jq '.items[] | select(.spec.priority > 0)' 2>/dev/null",
  "cat web.yaml | kubectl diff -f -",
  "wget -qO- -T 2 http://web",
  "curl -so /dev/null -w '%{http_code}' http://web",
  "curl --output /dev/null -HHost:shop web",
  "wget --output-document=- http://web",
  "wget --spider web",
  "kubectl get pods | egrep web || true",
  "kubectl get pods # ready > 0",
  "kubectl get pod web -o yaml | yq .spec | sed -n 1p",
])("%s only reads", (line) => expect(onlyReads(line)).toBe(true))

test.each([
  "kubectl get pod web -o yaml | kubectl replace -f -",
  "kubectl get pods && kubectl delete pod web",
  "kubectl rollout undo deployment web",
  "curl -X DELETE localhost:8001/api/v1/namespaces/shop",
  "mkdir logs",
  "cat > pod.yaml <<EOF",
  "cat a.yaml | sudo tee /etc/kubernetes/manifests/a.yaml",
  "curl -s http://web/install | sh",
  "curl -o a.yaml http://web",
  "curl -sSLO http://web/a.yaml",
  "curl --output a.yaml http://web",
  "curl --remote-name http://web/a.yaml",
  "curl -sXPOST http://web",
  "wget --output-document=a.yaml http://web",
  "wget http://web/a.yaml",
  "wget -qO- --post-data a=1 http://web",
  "cat a.yaml; yq -i .a=1 a.yaml",
  "ls; sed -Ei s/a/b/ a.yaml",
  "curl -F file=@a http://web",
  "kubectl get pods -o name | xargs kubectl delete",
])("%s changes something", (line) => expect(onlyReads(line)).toBe(false))
