// Git on the laptop of a whole cluster, with its server.
import { describe, expect, it } from "vitest"
import type { DeclaredRepository } from "../../core/git/declared.ts"
import { assert } from "../../core/base/assert.ts"
import { World } from "../../core/sim/world.ts"
import { Laptop } from "../../dev/testing/laptop.ts"

const script = `image=registry.internal/web:$CI_COMMIT_SHORT_SHA
docker build -t "$image" .
docker push "$image"
sed -i "s|image: .*|image: $image|" web.yaml
git commit -am "Deploy $CI_COMMIT_SHORT_SHA"
git push
`

const repositories: readonly DeclaredRepository[] = [
  {
    name: "team/shop",
    clone: true,
    webhooks: ["http://hook.default.svc.cluster.local/pushed"],
    files: { "web.yaml": "image: web:1\n", "run.sh": "#!/bin/sh\n" },
    commits: [
      { message: "Release <2>", author: "Dana <dana@example.com>", tag: "v2", files: { "web.yaml": "image: web:2\n" } },
    ],
  },
  {
    name: "web",
    clone: true,
    files: {
      "ci.sh": script,
      "web.yaml": "image: none\n",
      Dockerfile: "FROM nginx:1.27\nRUN echo a > /a\nCOPY . /src\n",
    },
  },
]

const newLaptop = (): Laptop => new Laptop({ repositories })

describe("git", () => {
  it("finds a declared clone equal to a new one @slow", () => {
    const laptop = newLaptop()
    laptop.exec("git clone https://git.example.com/team/shop.git copy")
    const report = "git status -sb; git log --format='%an: %s%d'; ./run.sh"
    expect(laptop.exec(`cd shop; ${report}`)).toBe(
      "## main...origin/main\nDana: Release <2> (HEAD -> main, tag: v2, origin/main, origin/HEAD)\nPlatform Team: Initial commit\n[0]",
    )
    expect(laptop.exec(`cd copy; ${report}`)).toBe(laptop.exec(`cd shop; ${report}`))
  })

  it("keeps a repository in ordinary files, which a search does not match @medium", () => {
    const laptop = newLaptop()
    expect(
      laptop.exec("cp -r shop copy; rm -rf shop/.git; cd copy; git status -s; git show HEAD~:web.yaml; grep -rl web ."),
    ).toBe("image: web:1\n./web.yaml\n[0]")
    expect(laptop.exec("git -C shop status")).toContain("not a git repository")
    expect(laptop.exec("cd copy; echo x > .git/index; git status")).toBe("fatal: index file corrupt\n[128]")
    expect(laptop.exec("cd copy; sed -i 's/ e/ f/' .git/objects/pack/*; git log")).toMatch(/is corrupt\n\[128\]/)
  })

  it("asks for a message in the editor, and changes nothing until it has one", () => {
    const laptop = newLaptop()
    const run = laptop.enter("cd shop; git revert HEAD; git log --oneline -1; git log --oneline -1 | cat", {
      shell: "a",
    })
    expect(laptop.exec("sleep 1; git -C shop status -s")).toBe("[0]")
    laptop.send({ type: "terminal/edited", run, text: "Go back\n# A comment\n" })
    laptop.run(1)
    expect(laptop.output(run)).toMatch(/^\[main (\w{7})\] Go back\n.*\n\1 \(HEAD -> main\) Go back\n\1 Go back\n\[0\]$/)
  })

  it("names what is not simulated", () => {
    const laptop = newLaptop()
    for (const line of ["rebase -i", "stash", "add -p"])
      expect(laptop.exec(`git ${line}`, 1)).toContain(`git ${line} is not simulated`)
    expect(laptop.exec("git clone https://example.com/a.git")).toMatch(
      /example.com is not simulated.*drop it on this page/,
    )
  })
})

describe("the Git server", () => {
  it("creates a repository for a push, and rejects one that is not a fast-forward", () => {
    const laptop = newLaptop()
    const url = "git@git.example.com:__proto__.git"
    expect(laptop.exec(`git -C shop push ${url} main`)).toContain("remote: Created the repository __proto__.")
    expect(laptop.exec(`git -C web push ${url} main`)).toMatch(/\[rejected\] +main -> main \(fetch first\)[^]*\[1\]$/)
    expect(laptop.exec("curl -s https://git.example.com/__proto__")).toContain("Release <2> (Dana)")
  })

  it("serves Pods, and reports a push to a Service @medium", () => {
    const laptop = newLaptop()
    laptop.exec("kubectl run hook --image=nginx:1.27 --port=80 --expose", 15)
    laptop.exec("cd shop; git revert --no-edit HEAD; git push")
    expect(laptop.exec("kubectl logs hook")).toContain("POST /pushed")
    expect(laptop.exec("kubectl exec hook -- curl -s git.example.com/team/shop/-/commit/main")).toContain(
      "-image: web:2\n+image: web:1",
    )
  })

  it("runs ci.sh once, which builds an image and commits its tag @medium", () => {
    const laptop = newLaptop()
    expect(laptop.exec("cd web; git commit --allow-empty -m Build; git push", 40)).toContain("/web/-/runs/1")
    expect(laptop.exec("curl -s git.example.com/web/-/runs/latest")).toMatch(/^Run 1 .*: succeeded\n/)
    const tag = laptop.exec("git -C web rev-parse HEAD").slice(0, 8)
    expect(laptop.exec("cd web; git pull -q; cat web.yaml")).toBe(`image: registry.internal/web:${tag}\n[0]`)
    expect(laptop.exec(`docker run registry.internal/web:${tag} cat /a /src/.git/HEAD`, 10)).toContain(
      "a\nref: refs/heads/main\n[0]",
    )
  })

  it("ends a ci.sh that never exits @slow", () => {
    const laptop = newLaptop()
    laptop.exec("cd web; echo 'echo waiting; sleep 9999' > ci.sh; git commit -am a; git push")
    expect(laptop.exec("curl -s git.example.com/web/-/runs/1", 600)).toContain("running\n\nwaiting\n")
    expect(laptop.exec("curl -s git.example.com/web/-/runs/1")).toContain("ci.sh was stopped after 10 minutes")
  })

  it("has the same history if a push and its run are resumed from checkpoints @medium", () => {
    const laptop = newLaptop()
    laptop.enter("cd web; git commit --allow-empty -m Build; git push")
    const checkpoints = [0.002, 0.01, 0.02, 1, 1, 1].map((wait) => {
      laptop.run(wait)
      return laptop.world.checkpoint()
    })
    laptop.run(15)
    const { world } = laptop
    const setup = world.kernels[0]?.setup
    assert(setup, "a world has a kernel")
    for (const checkpoint of checkpoints) {
      const resumed = new World(setup, { from: checkpoint })
      resumed.run(world.now)
      expect(resumed.hash()).toBe(world.hash())
    }
  })

  it("stops ci.sh at its first failure, and queues runs", () => {
    const laptop = newLaptop()
    laptop.exec(
      "cd web; for line in 'kubectl get pods; echo late' 'echo fine'; do echo $line > ci.sh; git commit -am a; git push; done",
    )
    expect(laptop.exec("curl -s git.example.com/web/-/runs/1")).toMatch(
      /failed\n\n.*not on the CI runner.*\n\nci.sh exited with code 127/,
    )
    expect(laptop.exec("curl -s git.example.com/web/-/runs/2")).toMatch(/succeeded\n\nfine\n/)
  })
})
