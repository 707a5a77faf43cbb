import { BookOpen, Boxes, ClipboardPaste, FileText, Upload } from "lucide-react"
import { memo, useRef, type ReactNode } from "react"
import { readAuthorFile } from "../../platform/author-files.ts"
import type { Json } from "../../../core/base/json.ts"
import { nameOf, numberAt, text } from "../../../core/base/json-path.ts"
import { exampleNames } from "../../tools/editor/example-names.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { asOptions, ChecksField, Fields, NumberField } from "../../widgets/form-fields.tsx"
import { MenuButton, type MenuProps } from "../../widgets/menu-button.tsx"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { Menu } from "../../widgets/menu.tsx"
import { FileInput } from "../../widgets/file-input.tsx"
import { t } from "./builder-text.ts"
import { startedFiles } from "./figure/start-steps.ts"
import { manifestOf, objectsIn } from "./inventory.ts"
import { manifestError } from "./manifest-error.ts"
import type { ModelProps } from "./model.ts"
import { Card, Cards, cardStyle, CardText, RemoveButton, Section } from "./parts.tsx"
import { addManifest, addSandbox, removeManifest } from "./sources.ts"
import { sandboxObjects } from "../../cluster/sharing/sandbox-objects.ts"
import { editSpec, listOf, objectOf } from "./spec.ts"
import { editManifest, showNotice } from "./view-store.ts"
import { TrafficSection } from "./traffic-section.tsx"
import { RepositorySection } from "./repository-section.tsx"
import { withFirstValues } from "./placeholders.ts"

export function ClusterTab({ model }: ModelProps): ReactNode {
  return (
    <>
      <Section title={t("cluster>title")} about={t("cluster>about")}>
        <Sources />
        {listOf(model.spec["manifests"]).map((entry, i) => (
          <Manifest key={i} model={model} entry={entry} onRemove={() => removeManifest(i)} />
        ))}
        {startedFiles(model.spec).map((file) => (
          <Manifest key={file} model={model} entry={file} />
        ))}
      </Section>
      <Machines model={model} />
      <TrafficSection model={model} />
      <RepositorySection model={model} />
    </>
  )
}

const manifestBytesMax = 200_000

export async function addFiles(files: readonly File[]): Promise<void> {
  for (const file of files)
    if (file.size > manifestBytesMax)
      showNotice(t("cluster>tooLarge", { file: file.name, limit: manifestBytesMax / 1_000 }))
    else
      await file
        .arrayBuffer()
        .then((bytes) => addManifest(file.name, readAuthorFile(file.name, bytes)))
        .catch((error: unknown) => showNotice((error as Error).message))
}

function Sources(): ReactNode {
  const count = useWorld((state) => sandboxObjects(state).length)
  const input = useRef<HTMLInputElement>(null)
  const copySandbox = async (): Promise<void> => {
    if ((await addSandbox()) === undefined) showNotice(t("cluster>sandboxFailed"))
  }
  return (
    <Cards>
      <MenuButton menu={ExamplesMenu} className={cardStyle}>
        <CardText icon={BookOpen} name={t("cluster>example")} about={t("cluster>exampleHint")} />
      </MenuButton>
      <Card
        icon={Boxes}
        name={t("cluster>sandbox")}
        about={count > 0 ? t("cluster>sandboxHint", { count }) : t("cluster>sandboxEmpty")}
        disabled={count === 0}
        onClick={() => void copySandbox()}
      />
      <Card icon={Upload} name={t("cluster>own")} about={t("cluster>ownHint")} onClick={() => input.current?.click()} />
      <Card
        icon={ClipboardPaste}
        name={t("cluster>paste")}
        about={t("cluster>pasteHint")}
        onClick={() => editManifest(addManifest("app.yaml", ""))}
      />
      <FileInput ref={input} accept=".yaml,.yml,.json" multiple aria-label={t("cluster>own")} onFiles={addFiles} />
    </Cards>
  )
}

function ExamplesMenu(props: MenuProps): ReactNode {
  const label = useText()
  const actions = exampleNames.map((name) => ({
    id: `example-${name}`,
    icon: FileText,
    name: label(`example>${name}`),
    run: () => void import("../../tools/editor/examples.ts").then(({ examples }) => addManifest(name, examples[name])),
  }))
  return (
    <Menu {...props} align="start">
      <MenuItems actions={actions} />
    </Menu>
  )
}

const Contents = memo(function Contents({ source }: { readonly source: string }): ReactNode {
  const objects = objectsIn(source)
  const kinds = [...new Set(objects.map(({ kind }) => text(kind)))]
  const namesOf = (kind: string): string =>
    objects
      .filter((each) => each["kind"] === kind)
      .map(nameOf)
      .join(", ")
  return kinds.map((kind) => `${kind} ${namesOf(kind)}`).join(" · ") || t("cluster>empty")
})

interface ManifestProps extends ModelProps {
  readonly entry: Json
  /** Absent for a manifest that a step applies. */
  readonly onRemove?: () => void
}

function Manifest({ model, entry, onRemove }: ManifestProps): ReactNode {
  const { name, text: source } = manifestOf(entry, model.draft.manifests)
  const error = manifestError(model, entry)
  return (
    <div className="flex items-center gap-3 rounded-card bg-surface py-1 pr-1 pl-2.5 text-small">
      <button
        type="button"
        aria-label={t("cluster>edit", { name })}
        disabled={typeof entry !== "string"}
        className="shrink-0 font-mono enabled:text-accent enabled:hover:underline"
        onClick={() => editManifest(name)}
      >
        {name}
      </button>
      <p className="line-clamp-2 min-w-0 flex-1 text-muted">
        {error ? (
          <span className="text-problem">{error}</span>
        ) : (
          <Contents source={withFirstValues(source, model.spec)} />
        )}
      </p>
      {onRemove ? (
        <RemoveButton name={name} onRemove={onRemove} />
      ) : (
        <p className="py-1 pr-1.5 text-muted">{t("cluster>started")}</p>
      )}
    </div>
  )
}

function Machines({ model: { spec } }: ModelProps): ReactNode {
  const cluster = objectOf(spec["cluster"])
  const zones = numberAt(cluster, "zones") || 3
  const nodes = "nodesPerZone" in cluster ? zones * numberAt(cluster, "nodesPerZone") : (cluster["nodes"] ?? 3)
  return (
    <Section title={t("cluster>machines")}>
      <Fields>
        <NumberField
          label={t("cluster>nodes")}
          min={1}
          max={1_000}
          value={nodes}
          onChange={(value) => editSpec([["cluster", "nodes"], value], [["cluster", "nodesPerZone"], undefined])}
        />
        <NumberField
          label={t("cluster>zones")}
          min={1}
          max={26}
          value={zones}
          onChange={(value) => editSpec([["cluster", "zones"], value])}
        />
        <NumberField
          label={t("cluster>controlPlanes")}
          min={1}
          max={5}
          value={cluster["controlPlanes"] ?? 1}
          onChange={(value) => editSpec([["cluster", "controlPlanes"], value])}
        />
        <ChecksField
          className="sm:col-span-2"
          label={t("cluster>addons")}
          values={listOf(spec["addons"]).map(text)}
          options={asOptions(["ingress-nginx", "gateway"])}
          onChange={(values) => editSpec([["addons"], values.length > 0 ? values : undefined])}
        />
      </Fields>
    </Section>
  )
}
