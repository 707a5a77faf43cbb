// Tells a private value from a word that a Secret merely has too, such as "postgres", "default" or "8080".

/** Words that images, commands and settings use. */
const wellKnown = `admin administrator app cluster config create curl data database debug default delete demo dev
  development disable disabled echo elasticsearch enabled error false get guest host http https info kafka kubectl list
  local localhost mariadb mongo mongodb mysql nginx no none off on pass password postgres postgresql prod production
  rabbitmq redis require root secret server sleep staging svc tcp test token true udp user username warn watch yes`

const quote = String.raw`\\*["']?`

/** Each has a name as its first group. */
const names: readonly RegExp[] = [
  /(?<![\w./-])([A-Za-z][\w./-]{0,100})\\*"?:[\s"{[\\]/g,
  /(?<![\w.-])([A-Za-z][\w.-]{0,100})=/g,
  new RegExp(
    String.raw`\b(?:name|namespace|image|kind|apiVersion|app|type|protocol|scheme|operator|effect|mountPath|\w{1,30}Policy|\w{0,30}(?:service|secret|claim|Class|Account)Name)${quote}: *${quote}([\w./:-]{1,200})`,
    "g",
  ),
  /\b(?:kubectl|k|helm|docker|git)((?: +[a-z][\w./-]{0,100}){1,4})/g,
  /\s(?:--image|--name|--namespace|-n)[ =]([\w./:-]{1,200})/g,
]

const partsOf = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []

const isSmallNumber = (part: string): boolean => /^\d{1,5}$/.test(part) && Number(part) <= 65_535

/** A shorter value would be found inside other words and numbers. */
const lengthMin = 4

/** The words that some texts use as names: of objects, images, fields and variables. */
export class Vocabulary {
  readonly #words = new Set(partsOf(wellKnown))

  constructor(texts: readonly string[]) {
    for (const text of texts)
      for (const pattern of names)
        for (const [, name = ""] of text.matchAll(pattern)) for (const word of partsOf(name)) this.#words.add(word)
  }

  /** Whether a value consists of names and ports, as "db.shop:5432" does. */
  isName(value: string): boolean {
    const parts = partsOf(value)
    const others = parts.filter((part) => !(/^[a-z]{1,14}\d{0,2}$/.test(part) && this.#words.has(part)))
    const isAddress = /^(0\.0\.0\.0|127\.0\.0\.1)(:\d+)?$/.test(value)
    const isPlain = /^[\w.:/,-]+$/.test(value) && others.length <= 2 && others.every(isSmallNumber)
    return value.length < lengthMin || isAddress || isPlain
  }

  /** Whether a password is a single word or number that the texts may have for another reason. */
  isWord(value: string): boolean {
    const isKnown = /^[a-z]{1,14}$/i.test(value) && this.#words.has(value.toLowerCase())
    return value.length < lengthMin || isSmallNumber(value) || isKnown
  }
}
