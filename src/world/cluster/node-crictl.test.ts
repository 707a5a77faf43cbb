import { expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

it("crictl lists the runtime's containers while the runtime is up, and stops containers, which the kubelet restarts @medium", () => {
  const laptop = new Laptop({ nodes: 1 })
  const on = (line: string): string => laptop.exec(line, 2, undefined, "node-1")
  laptop.exec("kubectl run web --image=nginx:1.28")
  laptop.run(20)
  const masked = (text: string): string =>
    text
      .replaceAll(/\b[0-9a-f]{13}\b/g, "0123456789abc")
      .replaceAll(/(\d+ seconds|About a minute) ago/g, "20 seconds ago")
  expect(masked(on("crictl ps --name web; crictl pods --name web; crictl images | grep -E 'IMAGE|nginx'")))
    .toMatchInlineSnapshot(`
    "CONTAINER           IMAGE               CREATED             STATE               NAME                ATTEMPT             POD ID              POD                 NAMESPACE
    0123456789abc       0123456789abc       20 seconds ago      Running             web                 0                   0123456789abc       web                 default
    POD ID              CREATED             STATE               NAME                NAMESPACE           ATTEMPT             RUNTIME
    0123456789abc       20 seconds ago      Ready               web                 default             0                   (default)
    IMAGE                             TAG                 IMAGE ID            SIZE
    docker.io/library/nginx           1.28                0123456789abc       72MB
    [0]"
  `)
  expect(on("crictl inspect $(crictl ps -q --name web) | grep CONTAINER_")).toBe(
    '    "state": "CONTAINER_RUNNING"\n[0]',
  )
  expect(on("crictl logs --tail 1 $(crictl ps -q --name web)")).toMatch(/nginx|start worker/)
  expect(on("crictl exec $(crictl ps -q --name web) sh -c 'echo $HOSTNAME; exit 3'")).toBe(
    "web\nFATA[0000] execing command in container: command terminated with exit code 3\n[1]",
  )
  expect(on("echo typed | crictl exec -i $(crictl ps -q --name web) cat")).toBe("typed\n[0]")
  expect(on("crictl exec $(crictl ps -q --name web) nosuch")).toMatch(
    /^FATA\[0000\] execing command in container: .*executable file not found in \$PATH/,
  )
  expect(
    on('crictl logs -f --tail 1 $(crictl ps -q --name web) | while read line; do echo "<$line>"; break; done'),
  ).toMatch(/^<.*start worker.*>\n$/)
  expect(on("crictl stop $(crictl ps -q --name web)")).toMatch(/^[0-9a-f]{64}\n\[0\]$/)
  laptop.run(5)
  expect(on("crictl ps -a --name web | awk '{print $6, $7, $8}'")).toMatchInlineSnapshot(`
    "ATTEMPT POD ID
    Running web 1
    Exited web 0
    [0]"
  `)
  expect(laptop.exec("kubectl get pod web --no-headers")).toMatch(/Running +1 /)
  expect(on("systemctl stop kubelet; crictl ps -q | wc -l")).not.toMatch(/^0/)
  expect(on("systemctl stop containerd; crictl ps")).toMatch(
    /^FATA\[0000\] validate service connection: .*connect: connection refused"\n\[1\]$/,
  )
  expect(on("crictl attach x")).toContain("not simulated")
})
