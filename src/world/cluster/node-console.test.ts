import { describe, expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

/** A root shell on a cluster machine. */
class Console {
  readonly laptop = new Laptop({ nodes: 2 })
  readonly host: string

  constructor(host = "node-1") {
    this.host = host
  }

  exec(line: string, within = 2): string {
    return this.laptop.exec(line, within, undefined, this.host)
  }

  kubectl(line: string): string {
    return this.laptop.exec(`kubectl ${line}`)
  }
}

describe("the shell of a node", () => {
  it("runs as root with the machine's processes and files, and starts only on first use @medium", () => {
    const node = new Console()
    const names = (): readonly (string | undefined)[] =>
      node.laptop.world.kernels[0]?.hosts
        .find(({ spec }) => spec.name === "node-1")
        ?.actors.map((actor) => actor?.name) ?? []
    expect(names()).not.toContain("node-shell")
    expect(node.exec("whoami; hostname; pwd; cat /etc/hostname")).toBe("root\nnode-1\n/root\nnode-1\n[0]")
    expect(node.exec("ps -ef | awk '{print $2, $3, $8}'")).toMatch(
      /^PID PPID CMD\n1 0 \/sbin\/init\n601 1 \/usr\/bin\/kubelet\n602 1 \/usr\/bin\/containerd\n(\d+) 1 \S+shim-runc-v2\n\d+ \1 \/pause\n/,
    )
    expect(node.exec("docker ps")).toContain("bash: docker: not on this machine")
  })

  it("starts a stopped service at the next boot, unless it is disabled", () => {
    const node = new Console()
    node.exec("systemctl stop containerd; systemctl disable --now kubelet")
    expect(node.laptop.exec("ssh node-1 reboot; sleep 30", 40)).toBe("[0]")
    expect(node.exec("systemctl is-active containerd; systemctl is-active kubelet")).toBe("active\ninactive\n[3]")
  })

  it("stops and starts the kubelet, and the Node turns NotReady when its Lease expires @medium", () => {
    const node = new Console()
    expect(node.exec("systemctl status kubelet")).toBe(
      `● kubelet.service - kubelet: The Kubernetes Node Agent
     Loaded: loaded (/usr/lib/systemd/system/kubelet.service; enabled; preset: enabled)
    Drop-In: /usr/lib/systemd/system/kubelet.service.d
             └─10-kubeadm.conf
     Active: active (running) since Thu 2026-01-01 12:00:01 UTC; 18s ago
       Docs: https://kubernetes.io/docs/
   Main PID: 601 (kubelet)
     CGroup: /system.slice/kubelet.service
             └─601 /usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml
[0]`,
    )
    expect(node.exec("systemctl stop kubelet; systemctl is-active kubelet")).toBe("inactive\n[3]")
    expect(node.kubectl("get node node-1 --no-headers")).toMatch(/^node-1 +Ready /)
    node.laptop.run(60)
    expect(node.kubectl("get node node-1 --no-headers")).toMatch(/^node-1 +NotReady /)
    expect(node.exec("systemctl status kubelet | sed -n 5p")).toMatch(
      /^ {5}Active: inactive \(dead\) since Thu 2026-01-01 12:00:2\d UTC; 1min \d+s ago\n/,
    )
    expect(node.exec("systemctl start kubelet && systemctl is-active kubelet")).toBe("active\n[0]")
    node.laptop.run(15)
    expect(node.kubectl("get node node-1 --no-headers")).toMatch(/^node-1 +Ready /)
    expect(node.exec("systemctl stop nope")).toBe("Failed to stop nope.service: Unit nope.service not loaded.\n[5]")
  })

  it("shows the kubelet's errors in the journal, and follows it @medium", () => {
    const node = new Console()
    const followed = node.laptop.enter("journalctl -fu kubelet | cut -d' ' -f5-", {}, node.host)
    expect(node.exec("journalctl -xeu kubelet --no-pager -n 1")).toBe(
      'Jan 01 12:00:02 node-1 kubelet[601]: I0101 12:00:02.003246     601 kubelet_node_status.go:78] "Successfully registered node" node="node-1"\n[0]',
    )
    node.kubectl('run typo --image=nginx:nope --overrides=\'{"spec":{"nodeName":"node-1"}}\'')
    node.laptop.machine("control-plane", { type: "process/stop", process: "kube-apiserver" })
    node.laptop.run(30)
    const refused = /controller.go:\d+] "Failed to \w+ lease.*connect: connection refused"/
    expect(node.exec("journalctl -u kubelet")).toMatch(/reason="Failed" message="Error: ErrImagePull"\n/)
    expect(node.exec("journalctl -u kubelet.service --lines=1")).toMatch(refused)
    expect(node.laptop.output(followed)).toMatch(refused)
    expect(node.exec("systemctl stop kubelet; sleep 1; journalctl -u kubelet -n1")).toMatch(
      /^Jan 01 \S+ node-1 systemd\[1]: Stopped kubelet.service - kubelet: The Kubernetes Node Agent.\n/,
    )
    expect(node.exec("journalctl -u nope; journalctl --vacuum-time=1d")).toBe(
      "-- No entries --\njournalctl: the option --vacuum-time is not simulated\n[1]",
    )
    expect(
      node.exec(
        "journalctl -u kubelet --since '1 min ago' -U now | wc -l; journalctl --since -1h | wc -l; journalctl -S '2026-01-01 12:00:02' --until 12:00:03 | wc -l; journalctl -S tomorrowish",
      ),
    ).toMatch(/^\d+\n\d+\n1\nFailed to parse timestamp: tomorrowish\n\[1\]$/)
  })

  it("shows a killed service as about to be restarted", () => {
    const node = new Console()
    node.laptop.machine("node-1", { type: "process/kill", process: "kubelet" })
    expect(node.exec("systemctl status kubelet | sed -n 5p")).toMatch(
      /^ +Active: activating \(auto-restart\) \(Result: signal\) since /,
    )
  })

  it("stops a control plane component when its manifest is moved, as on a kubeadm node", () => {
    const plane = new Console("control-plane")
    expect(
      plane.exec(
        "ls /etc/kubernetes/manifests; sed -n '/command/,/leader/p' /etc/kubernetes/manifests/kube-scheduler.yaml",
      ),
    ).toBe(
      "cloud-controller-manager.yaml\netcd.yaml\nkube-apiserver.yaml\nkube-controller-manager.yaml\nkube-scheduler.yaml\n  - command:\n    - kube-scheduler\n    - --authentication-kubeconfig=/etc/kubernetes/scheduler.conf\n    - --authorization-kubeconfig=/etc/kubernetes/scheduler.conf\n    - --bind-address=127.0.0.1\n    - --kubeconfig=/etc/kubernetes/scheduler.conf\n    - --leader-elect=true\n[0]",
    )
    plane.exec("mv /etc/kubernetes/manifests/kube-scheduler.yaml /root")
    plane.laptop.run(10)
    expect(plane.kubectl("get pod -n kube-system kube-scheduler-control-plane")).toContain("not found")
    plane.exec("mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/")
    plane.laptop.run(20)
    expect(plane.kubectl("get pod -n kube-system kube-scheduler-control-plane --no-headers")).toMatch(/ 1\/1 +Running /)
  })

  it("creates a static Pod from a valid manifest, and ignores invalid ones", () => {
    const node = new Console()
    node.exec(
      "mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/web.yaml <<E\nkind: Pod\napiVersion: v1\nmetadata: {name: web}\nspec: {containers: [{name: web, image: 'nginx:1.28'}]}\nE",
    )
    node.exec(
      "echo 'kind: Pod' > /etc/kubernetes/manifests/a.yaml; echo '{' > /etc/kubernetes/manifests/b.yaml; echo 'kind: Pod\nspec: {containers: 7}' > /etc/kubernetes/manifests/c.yaml",
    )
    node.laptop.run(20)
    expect(node.kubectl("get pods --no-headers")).toMatch(/^web-node-1 +1\/1 +Running .*\n\[0\]$/)
  })

  it("creates a static Pod from a manifest that is a symbolic link", () => {
    const node = new Console()
    node.exec(
      "echo '{kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}' > /root/web.yaml",
    )
    node.exec("mkdir -p /etc/kubernetes/manifests; ln -s /root/web.yaml /etc/kubernetes/manifests/web.yaml")
    node.laptop.run(20)
    expect(node.kubectl("get pods --no-headers")).toMatch(/^web-node-1 +1\/1 +Running /)
  })

  it("loses its session when the machine restarts", () => {
    const node = new Console()
    const shell = { shell: "s" }
    const run = (line: string): string => node.laptop.output(node.laptop.enter(line, shell, "node-1"))
    run("cd /etc; X=1")
    node.laptop.run(1)
    node.laptop.machine("node-1", { type: "host/restart" })
    node.laptop.run(20)
    const after = node.laptop.enter('pwd; echo "[$X]"', shell, "node-1")
    node.laptop.run(1)
    expect(node.laptop.output(after)).toBe("/root\n[]\n[0]")
  })
})
