import { expect, test } from "vitest"
import { applyMerge } from "../../core/api/patch/json-merge.ts"
import { application, web } from "../../dev/testing/argocd.ts"
import { WhyScript } from "../../dev/testing/why-script.ts"

test("a failing Pod leads to its commit, and a self-heal to the change that it undid @slow", () => {
  const site = application("site", { syncPolicy: { automated: { selfHeal: true } } })
  const [pod, replacement, deployment] = new WhyScript({ site }, undefined, { addons: ["argocd"] }).execute(`
    $ git init -b main site; cd site; echo '${JSON.stringify(web())}' > web.json; git add .; git commit -m Start; git remote add origin https://git.example.com/site.git; git push origin main
    run 2s
    apply site
    run 15s
    $ cd ~/site; sed -i s/1.27/1.277/ web.json; git commit -am 'Upgrade nginx' --author 'Ada <ada@example.com>'; git push origin main
    run 15s
    why pods/site/{last web}
    kubectl delete pod -n site {first web}
    run 3s
    why pods/site/{last web}
    kubectl set image deployment/web -n site web=nginx:1.26
    run 5s
    why deployments/site/web`)
  const sentences = pod?.chains.find(({ titleKey }) => titleKey === "why>here")?.sentences ?? []
  const kinds = new Set(sentences.map(({ subject }) => subject.split("/")[0]))
  expect([...kinds].slice(0, 3)).toEqual(["pods", "replicasets", "deployments"])
  expect(sentences.slice(-2)).toMatchObject([
    { say: "argocd/sync", about: { application: "site" } },
    {
      say: "why/commit",
      about: { commit: expect.stringMatching(/^[\da-f]{7}$/), author: "Ada", subject: "Upgrade nginx" },
    },
  ])
  expect(replacement?.chains[0]?.sentences.at(-1)).toMatchObject({ say: "why/commit", about: { subject: "Start" } })
  expect(deployment?.chains[0]?.sentences.at(-1)?.about["subject"]).toBe("Upgrade nginx")
  expect(JSON.stringify(deployment?.chains.at(-1))).toMatch(/argocd\/self-heal.*kubectl set image/)
})

test.each(["StatefulSet", "DaemonSet"])("a Pod of a %s leads to the commit of its own revision @slow", (kind) => {
  const workload = applyMerge(web(), { kind, spec: { replicas: null, updateStrategy: { type: "OnDelete" } } })
  const explanations = new WhyScript({ site: application("site") }, undefined, { addons: ["argocd"] }).execute(`
    $ git init -b main site; cd site; echo '${JSON.stringify(workload)}' > web.json; git add .; git commit -m Start; git remote add origin https://git.example.com/site.git; git push origin main
    run 2s
    apply site
    run 15s
    $ cd ~/site; sed -i s/1.27/1.28/ web.json; git commit -am Upgrade; git push origin main
    run 5s
    why pods/site/{last web}
    kubectl delete pod -n site --all
    run 5s
    why pods/site/{last web}`)
  const releases = explanations.map((each) => each?.chains.find(({ titleKey }) => titleKey === "why>release"))
  expect(releases.map((chain) => chain?.sentences.at(-1)?.about["subject"])).toEqual(["Start", "Upgrade"])
})
