// The tree behind TreeMap, and behind a HashMap's long buckets. Its shape decides their order, so it is the textbook's.

const [left, right] = [0, 1] as const;
type Side = typeof left | typeof right;

const opposite = (side: Side): Side => (side === left ? right : left);

export class TreeNode<T> {
  item: T;
  parent: TreeNode<T> | undefined;
  // An array of both would cost a search two more reads from memory on each level.
  left: TreeNode<T> | undefined;
  right: TreeNode<T> | undefined;
  isRed = true;

  constructor(item: T, parent: TreeNode<T> | undefined) {
    this.item = item;
    this.parent = parent;
  }

  get side(): Side {
    return this.parent?.left === this ? left : right;
  }

  child(side: Side): TreeNode<T> | undefined {
    return side === left ? this.left : this.right;
  }

  setChild(side: Side, node: TreeNode<T> | undefined): void {
    if (side === left) this.left = node;
    else this.right = node;
  }
}

/** Says on which side of an item the wanted one lies. */
type Search<T> = (item: T) => number;

export class RedBlackTree<T> {
  root: TreeNode<T> | undefined;

  find(search: Search<T>): TreeNode<T> | undefined {
    let node = this.root;
    while (node) {
      const side = search(node.item);
      if (side === 0) break;
      node = node.child(side < 0 ? left : right);
    }
    return node;
  }

  /** Returns the first item that is not before the wanted one, or with `isLast` the last that is not after it. */
  nearest(search: Search<T>, isLast: boolean): T | undefined {
    let best: T | undefined;
    const found = this.find((item) => {
      const side = search(item);
      if (side > 0 === isLast) best = item;
      return side;
    });
    return found ? found.item : best;
  }

  /**
   * Adds the item, unless the search finds one. Returns the last item that it has compared: the found one, or the one
   * below which the new one was put, before any rotation.
   */
  insert(item: T, search: Search<T>): { readonly last: T | undefined; readonly isFound: boolean } {
    let parent: TreeNode<T> | undefined;
    let side: Side = left;
    for (let node = this.root; node; node = node.child(side)) {
      const order = search(node.item);
      if (order === 0) return { last: node.item, isFound: true };
      parent = node;
      side = order < 0 ? left : right;
    }
    const added = new TreeNode(item, parent);
    if (parent) parent.setChild(side, added);
    else this.root = added;
    this.#balanceAdded(added);
    return { last: parent?.item, isFound: false };
  }

  delete(given: TreeNode<T>): void {
    let node = given;
    if (given.left && given.right) {
      node = given.right;
      while (node.left) node = node.left;
      given.item = node.item;
    }
    const child = node.left ?? node.right;
    if (child) child.isRed = false;
    else if (!node.isRed) this.#balanceShort(node);
    this.#replace(node, child);
  }

  #balanceAdded(node: TreeNode<T>): void {
    let { parent } = node;
    const grandparent = parent?.parent;
    if (parent === undefined) node.isRed = false;
    if (!parent?.isRed || grandparent === undefined) return;
    const { side } = parent;
    const uncle = grandparent.child(opposite(side));
    grandparent.isRed = true;
    if (uncle?.isRed) {
      [parent.isRed, uncle.isRed] = [false, false];
      this.#balanceAdded(grandparent);
      return;
    }
    if (node.side !== side) parent = this.#rotate(parent, side);
    parent.isRed = false;
    this.#rotate(grandparent, opposite(side));
  }

  /** The paths through `node` are about to lack a black node. */
  #balanceShort(node: TreeNode<T>): void {
    const { parent, side } = node;
    const far = opposite(side);
    let sibling = parent?.child(far);
    if (node.isRed || parent === undefined || sibling === undefined) {
      node.isRed = false;
    } else if (sibling.isRed) {
      [sibling.isRed, parent.isRed] = [false, true];
      this.#rotate(parent, side);
      this.#balanceShort(node);
    } else if (sibling.left?.isRed || sibling.right?.isRed) {
      if (!sibling.child(far)?.isRed) sibling = this.#rotate(sibling, far);
      [sibling.isRed, parent.isRed] = [parent.isRed, false];
      (sibling.child(far) ?? parent).isRed = false;
      this.#rotate(parent, side);
    } else {
      sibling.isRed = true;
      this.#balanceShort(parent);
    }
  }

  /** Moves a node down to one side, and returns the child that takes its place. */
  #rotate(node: TreeNode<T>, side: Side): TreeNode<T> {
    const risen = node.child(opposite(side)) as TreeNode<T>;
    const moved = risen.child(side);
    this.#replace(node, risen);
    node.setChild(opposite(side), moved);
    if (moved) moved.parent = node;
    risen.setChild(side, node);
    node.parent = risen;
    return risen;
  }

  #replace(node: TreeNode<T>, other: TreeNode<T> | undefined): void {
    if (node.parent) node.parent.setChild(node.side, other);
    else this.root = other;
    if (other) other.parent = node.parent;
  }
}
