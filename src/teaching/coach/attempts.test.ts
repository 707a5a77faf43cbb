import { expect, test } from "vitest"
import type { Input } from "../../core/sim/recording.ts"
import { hasAnswered, latestAttempt } from "./attempts.ts"

const entered = (line: string, stdin?: string): Pick<Input, "body"> => ({
  body: { type: "terminal/line", run: "1", line, ...(stdin !== undefined && { stdin }) },
})

test.each([
  "k -n shop set image deploy/web web=nginx",
  "kubectl get deploy web -o yaml | sed s/a/b/ | kubectl apply -f -",
  "kubectl create deployment web --image=nginx",
  "kubectl rollout undo deployment web",
  "kubectl exec db-0 -- sh -c 'echo order > /data/orders'",
  "ssh node-1 'sudo systemctl restart kubelet'",
  "sed -i.bak s/a/b/ /etc/kubernetes/manifests/etcd.yaml",
  "git commit -am Release",
  "git -C shop push",
  "argocd app set shop --self-heal",
  "helm upgrade shop demo/nginx",
  "kubectl logs web > answer.txt",
])("%s is an attempt", (line) => {
  expect(latestAttempt([entered(line)], [])).toEqual(entered(line))
})

test.each([
  "kubectl describe pod web 2>&1 | grep -i error",
  "kubectl get deploy web -o yaml > web.yaml",
  "kubectl create deployment web --image=nginx --dry-run=client -o yaml",
  "kubectl rollout status deployment web",
  "kubectl run try --rm -it --image=busybox -- wget web",
  "kubectl exec web -- cat /etc/resolv.conf",
  "kubectl exec",
  "kubectl config use-context maple",
  "kubectl config set-context --current --namespace=shop",
  "kubectl edit deployment web",
  "ssh node-1 systemctl status kubelet",
  "git pull && git log",
  "argocd app diff shop",
  "argocd app create --help",
  "curl -s web > /dev/null",
])("%s is only a look", (line) => {
  expect(latestAttempt([entered(line)], [])).toBeUndefined()
})

test("what the lesson gives is an attempt only once the learner has changed it", () => {
  const given = ["kubectl get pods\nkubectl apply -f web.yaml", "kind: Pod\nspec: {}"]
  const apply = entered("kubectl apply -f web.yaml")
  expect(latestAttempt([entered("cat > web.yaml", "kind: Pod\nspec: {}\n"), apply], given)).toBeUndefined()
  expect(latestAttempt([entered("cat > web.yaml", "kind: Pod\nspec: {a: b}\n"), apply], given)).toBe(apply)
})

test("a manifest that was only written is an answer, but no attempt", () => {
  const written = [entered("kubectl get pods -o yaml > pods.yaml")]
  expect([hasAnswered(written), latestAttempt(written, [])]).toEqual([true, undefined])
  expect(hasAnswered([entered("curl web > /dev/null 2>&1")])).toBe(false)
})

test("sees a command after a here-document, and none inside it", () => {
  const isAttempt = (line: string) =>
    latestAttempt([{ body: { type: "terminal/line", run: "a", line } }], []) !== undefined
  expect(isAttempt("cat > a.yaml <<EOF\nkind: Pod\nEOF\nkubectl apply -f a.yaml")).toBe(true)
  expect(isAttempt("cat > a.yaml <<'EOF'\nkubectl apply -f a.yaml\nEOF\nls")).toBe(false)
})
