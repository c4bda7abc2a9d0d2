import { withJavaNames } from './library/packages.ts';

/** What the learner reads about each kind of problem. `{}` stands for its subject. */
const advice = {
  tooLarge: {
    en: 'The Java is larger than 256 KiB. Convert one class at a time.',
    zh: 'Java 代码超过 256 KiB，请一次只转换一个类。',
  },
  tooDeep: {
    en: 'The Java is nested too deeply. Move parts of it into variables or methods.',
    zh: 'Java 代码嵌套太深，请把一部分提取成变量或方法。',
  },
  syntax: {
    en: 'This is not valid Java. Correct this line or the one before it.',
    zh: '这里不是合法的 Java，请检查这一行和上一行。',
  },
  missingSign: { en: 'A {} is missing.', zh: '少了一个 {}。' },
  wideSign: {
    en: '{} is Chinese punctuation. Java needs the ASCII sign.',
    zh: '{} 是中文标点，请改用英文标点。',
  },
  prose: {
    en: 'The text before the imports is not Java.',
    zh: 'import 之前的文字不是 Java 代码。',
  },
  latchUse: {
    en: 'In the lab, {} only keeps main alive: await() there, and countDown() in the shutdown hook.',
    zh: '在实验里，{} 只能用来让 main 等待：在 main 里 await()，在 shutdown hook 里 countDown()。',
  },
  fence: { en: 'This line is Markdown, not Java.', zh: '这一行是 Markdown 标记，不是 Java。' },
  address: {
    en: 'The lab cannot reach {}. Use its own broker.',
    zh: '实验环境连不上 {}，请改用实验里的 broker。',
  },
  groupByKey: {
    en: 'groupByKey takes no lambda. Use groupBy.',
    zh: 'groupByKey 不接受 lambda，应该用 groupBy。',
  },
  wrongType: { en: 'Java needs the type {} here.', zh: 'Java 要求这里的类型是 {}。' },
  staticContext: {
    en: '{} is not static, so static code such as main cannot use it.',
    zh: '{} 不是 static 的，不能在 main 这样的静态代码里使用。',
  },
  missingReturn: {
    en: 'A return statement is missing: this code can end without a value.',
    zh: '缺少 return 语句：这段代码可能没有返回值就结束。',
  },
  noValue: {
    en: 'This returns nothing, but a value is needed.',
    zh: '这里需要一个值，但它没有返回值。',
  },
  unexpectedValue: { en: 'This code cannot return a value.', zh: '这里不能有返回值。' },
  notStatement: {
    en: 'This is not a statement. Assign or return its value.',
    zh: '这不是语句，请把它的值赋给变量或返回。',
  },
  notConstant: { en: 'A case needs a constant.', zh: 'case 后面必须是常量。' },
  unreachable: { en: 'This code can never run.', zh: '这段代码永远不会执行。' },
  strayJump: {
    en: 'This {} is outside a loop. To leave a lambda, use return.',
    zh: '这个 {} 不在循环里。要退出 lambda，请用 return。',
  },
  missingDefault: {
    en: 'This switch has no value for some cases. Add a default.',
    zh: '这个 switch 没有覆盖所有情况，请加上 default。',
  },
  unassigned: {
    en: 'The variable {} might not have been initialized.',
    zh: '变量 {} 可能尚未初始化。',
  },
  final: { en: '{} is final, so it cannot get another value.', zh: '{} 是 final 的，不能再赋值。' },
  captured: {
    en: 'A lambda can use the local variable {} only if it never changes. Use a copy, an AtomicLong or a state store.',
    zh: 'lambda 只能使用不再改变的局部变量，而 {} 会改变。请改用副本、AtomicLong 或状态存储。',
  },
  duplicate: { en: '{} is already defined.', zh: '{} 已经定义过了。' },
  private: { en: '{} is private to its class.', zh: '{} 是 private 的，不能在别的类里使用。' },
  unreported: {
    en: 'Unreported exception {}. Catch it. Outside a lambda, you can also declare it with throws.',
    zh: '未报告的异常 {}，请捕获它。不在 lambda 里时，也可以用 throws 声明。',
  },
  neverThrown: { en: 'Nothing in this try block throws {}.', zh: '这个 try 块不会抛出 {}。' },
  missingMethod: {
    en: 'This class needs the public method {}.',
    zh: '这个类需要 public 方法 {}。',
  },
  overridesNothing: {
    en: '{} overrides no method. Check its name and parameters.',
    zh: '{} 没有覆盖任何方法，请检查方法名和参数。',
  },
  missingImport: { en: 'The import of {} is missing.', zh: '缺少 {} 的 import。' },
  missingSerde: {
    en: 'No serde here writes a {}, so Java throws ClassCastException. Change the type or the serde.',
    zh: '这里没有能写入 {} 的 serde，Java 会抛出 ClassCastException。请修改类型或 serde。',
  },
  defaultSerde: {
    en: 'The default serde reads this topic as {}. Pass the right serdes with Consumed.with.',
    zh: '默认的 serde 会把这个主题读成 {}，请用 Consumed.with 指定正确的 serde。',
  },
  identity: {
    en: 'In Java, == compares these objects by identity. Use equals.',
    zh: 'Java 的 == 比较的是引用，请改用 equals。',
  },
  neverEqual: {
    en: 'This is always false in Java, because the two classes differ: {}. Compare like with like, such as a Long with 2L.',
    zh: '这在 Java 里永远是 false，因为两边的类不同：{}。请比较同一类型的值，例如 Long 和 2L。',
  },
  deprecated: { en: '[deprecation] {} has been deprecated.', zh: '[deprecation] {} 已过时。' },
  ofKafka4: {
    en: '{} is in Kafka 4.4, but the lab has the API of 3.8. Use your own JVM: Options > Connect local programs.',
    zh: 'Kafka 4.4 里有 {}，但实验环境用的是 3.8 的 API。可以通过“选项 > 连接本机程序”使用自己的 JVM。',
  },
  cannotFind: { en: 'Cannot find symbol: {}.', zh: '找不到符号：{}。' },
  notCalled: {
    en: 'Cannot find symbol: variable {}. It is a method, so it needs parentheses.',
    zh: '找不到符号：变量 {}。它是方法，后面要加括号。',
  },
  notOfTable: {
    en: 'Cannot find symbol: method {} in KTable. Call toStream() first.',
    zh: '找不到符号：KTable 没有方法 {}，请先调用 toStream()。',
  },
  wrongArguments: {
    en: 'The method cannot be applied to the given types. Required: {}',
    zh: '无法将方法应用到给定类型。需要：{}',
  },
  unknownName: {
    en: 'The lab does not have {}. It is among the parts of Java and Kafka that need a JVM.',
    zh: '实验环境没有 {}，它需要真正的 JVM。',
  },
  concurrency: {
    en: 'The lab does not have {}. For concurrency, it has Thread, CountDownLatch and the atomic classes.',
    zh: '实验环境没有 {}。并发方面可以用 Thread、CountDownLatch 和原子类。',
  },
  otherLibrary: {
    en: 'The lab does not have {}. Run a program with other libraries on your own JVM: Options > Connect local programs.',
    zh: '实验环境没有 {}。用到其他库的程序请在自己的 JVM 上运行：选项 > 连接本机程序。',
  },
  onlyRuns: {
    en: '{} runs in the lab, but has no conversion to TypeScript.',
    zh: '{} 可以在实验里运行，但无法转换成 TypeScript。',
  },
  blocking: {
    en: '{} blocks, and the lab cannot wait for it here. It can in your own methods, a Runnable, forEach and a rebalance listener.',
    zh: '{} 会阻塞，而实验环境无法在这里等待。可以阻塞的地方是你自己的方法、Runnable、forEach 和再均衡监听器。',
  },
  blockingInLock: {
    en: '{} blocks, and the lab cannot hold a lock meanwhile. Move it out of the synchronized code.',
    zh: '{} 会阻塞，而实验环境无法在阻塞期间持有锁，请把它移到 synchronized 之外。',
  },
  spelling: { en: 'This method is spelled {}.', zh: '这个方法应写作 {}。' },
  notStarted: {
    en: 'Nothing starts this topology. Add settings with String serdes, and start().',
    zh: '这个拓扑没有被启动，可以补上使用 String serde 的配置和 start()。',
  },
  noMain: {
    en: 'Nothing starts this program. Add a main method.',
    zh: '这个程序没有入口，请加上 main 方法。',
  },
  missingClass: {
    en: 'The class {} is missing. Add the one of the course’s Java project.',
    zh: '缺少 {} 类，可以补上课程 Java 项目里的那一个。',
  },
  unknownType: {
    en: 'The type of {} is unknown. Declare it in the Java, as in KStream<String, String>.',
    zh: '无法确定 {} 的类型，请在 Java 里写明，例如 KStream<String, String>。',
  },
  unknownMethod: {
    en: 'The lab has no {} with these arguments. Ctrl-Space after the dot lists its methods.',
    zh: '实验环境没有接受这些参数的 {}。在点号后按 Ctrl-Space 可以列出可用的方法。',
  },
  overloaded: {
    en: 'The lab already uses the name {}. Choose another one.',
    zh: '实验环境已经用了 {} 这个名字，请换一个。',
  },
  text: {
    en: 'The type {} would print differently. Build the text from its parts.',
    zh: '{} 转成文本的结果会和 Java 不同，请用它的各个字段拼接。',
  },
  equality: {
    en: 'The type {} would compare differently. Compare strings or integers.',
    zh: '{} 的比较结果会和 Java 不同，请改为比较字符串或整数。',
  },
  order: {
    en: 'Keys of the type {} would have another order than in Java. Use a LinkedHashMap or a LinkedHashSet.',
    zh: '以 {} 为键时，遍历顺序会和 Java 不同，请改用 LinkedHashMap 或 LinkedHashSet。',
  },
  pattern: {
    en: 'This pattern is invalid, or the lab cannot read it. {}',
    zh: '这个模式串不合法，或者实验环境不支持。{}',
  },
  largeNumber: {
    en: 'In the lab, a long is exact only up to 2^53 - 1. Use a smaller one.',
    zh: '实验环境里的 long 只能精确到 2^53 - 1，请改用更小的数。',
  },
  afterLatch: {
    en: 'Java runs this at shutdown. Move it into the shutdown hook.',
    zh: 'Java 在退出时才执行这里，请把它移到 shutdown hook 里。',
  },
  unsupported: {
    en: 'The lab cannot run this as Java does. Write it another way, or use your own JVM: Options > Connect local programs.',
    zh: '实验环境无法像 Java 那样运行这种写法。请换一种写法，或通过“选项 > 连接本机程序”使用自己的 JVM。',
  },
} as const;

export interface Range {
  readonly from: number;
  readonly to: number;
}

/** An edit of the Java. Only an import moves the lines after it. */
export interface Repair extends Range {
  readonly insert: string;
}

/** Sentences that follow the advice. */
const additions = {
  actualType: { en: ' This is {}.', zh: '这里却是 {}。' },
  removed: { en: ' Kafka 4.4 no longer has it.', zh: 'Kafka 4.4 里已经没有它了。' },
  successor: { en: ' Use {}.', zh: '请改用 {}。' },
} as const;

/** A mistake in the Java, or a part that has no exact conversion. */
export class Problem extends Error {
  readonly kind: keyof typeof advice;
  readonly at: number;
  readonly subject: string;
  repair: Repair | undefined;
  readonly #additions = new Map<keyof typeof additions, string>();

  constructor(kind: keyof typeof advice, place: Pick<Range, 'from'>, subject = '') {
    super(kind);
    this.kind = kind;
    this.at = place.from;
    this.subject = withJavaNames(subject).replace(/\s+/g, ' ').slice(0, 80);
  }

  get isWarning(): boolean {
    return this.kind === 'address' || this.kind === 'deprecated';
  }

  repairedBy({ from, to }: Range, insert: string): this {
    this.repair = { from, to, insert };
    return this;
  }

  /** Names the type that stands where `subject` is needed. */
  found(actual: string): this {
    const shown = withJavaNames(actual);
    return shown === this.subject || shown.includes('?') ? this : this.add('actualType', shown);
  }

  add(sentence: keyof typeof additions, subject = ''): this {
    this.#additions.set(sentence, withJavaNames(subject).slice(0, 80));
    return this;
  }

  adviceIn(lang: string): string {
    const language = lang.startsWith('zh') ? 'zh' : 'en';
    const text = advice[this.kind][language].replace('{}', () => this.subject).trim();
    const more = Array.from(this.#additions, ([sentence, subject]) =>
      additions[sentence][language].replace('{}', () => subject),
    );
    return text + more.join('');
  }
}

export function applyRepair(java: string, { from, to, insert }: Repair): string {
  return java.slice(0, from) + insert + java.slice(to);
}
