import { expect, test } from "./support/fixtures.ts"

test("the coach corrects a command, and leads from an ssh session back to the laptop @slow", async ({
  page,
  terminal,
}) => {
  const note = page.getByTestId("coach-text")
  await terminal.run("kubectl get deployment coredns")
  await expect(note).toContainText("is in the namespace kube-system")
  await page.getByTestId("coach-insert").click()
  await expect(note).toBeHidden()
  await terminal.run("")
  await terminal.waitForOutput(/coredns +2\/2/)

  await terminal.submit("ssh node-1")
  await terminal.waitForOutput(/root@node-1:~#/)
  await expect(page.getByTestId("place-laptop")).toHaveText("node-1 (ssh)")
  await terminal.submit("helm list")
  await terminal.waitForOutput(/helm: command not found\s+root@node-1:~#/)
  await expect(note).toContainText("helm is on the laptop")
  await page.getByRole("button", { name: /Insert on laptop/ }).click()
  await expect(page.getByTestId("place-laptop-2")).toHaveAttribute("data-state", "active")
  await terminal.waitForOutput(/learner@laptop:~\$ helm list/)
})

test("the coach explains a rejected file, and can be turned off @long", async ({ page, terminal }) => {
  await terminal.run(String.raw`printf 'apiVersion: v1\nkind: ConfigMap\nmetadata:\nname: a\n' > a.yaml`)
  await terminal.run("sed -i s/ConfigMap/Configmap/ a.yaml; kubectl apply -f a.yaml")
  await expect(page.getByTestId("coach-text")).toContainText("Did you mean ConfigMap?")
  await page.getByTestId("coach-show-line").click()
  await expect(page.getByTestId("problem-hint")).toContainText("Did you mean ConfigMap?")
  await page.getByTestId("terminal-options").click()
  await page.getByTestId("coach-setting").click()
  await expect(page.getByTestId("problem-hint")).toBeHidden()
})

test("the coach withdraws Speed up once a wait turns out to be blocked @slow", async ({ page, cluster, terminal }) => {
  const patch =
    "spec: {template: {spec: {containers: [{name: nginx, readinessProbe: {httpGet: {path: /x, port: 80}}}]}}}"
  const speedUp = page.getByTestId("coach").getByRole("button", { name: "Speed up" })
  await terminal.run("kubectl create deployment web --image=nginx")
  await terminal.submit(`kubectl patch deployment web -p '${patch}'; kubectl rollout status deployment web`)
  await expect(speedUp).toBeVisible()
  await cluster.advance(40)
  await expect(page.getByTestId("coach-text")).toContainText(/blocked.*answers with 404/)
  await expect(speedUp).toBeHidden()
})
