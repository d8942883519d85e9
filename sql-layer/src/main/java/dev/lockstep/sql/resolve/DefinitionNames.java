package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.AccessCommand;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Command;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.RightsCommand;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TypeAction;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/** Resolves the names in definitions and commands, besides those in their queries. */
final class DefinitionNames extends QueryNames {
  /** The stored name of the table that is created or altered, or null. */
  private String table;

  private boolean isTemporary;

  /** Whether the statement's expressions are evaluated later, for other sessions too. */
  private boolean storesExpressions;

  DefinitionNames(StatementNames names) {
    super(names);
  }

  /** Returns false for a kind of statement whose names are not known here. */
  boolean resolve(StatementTree tree) throws StatementException {
    storesExpressions = tree instanceof Definition && !(tree instanceof Definition.CreateTableAs);
    if (tree instanceof Definition definition && !create(definition) && !change(definition)) {
      return false;
    } else if (tree instanceof AccessCommand command) {
      access(command);
    } else if (tree instanceof Command.Analyze || tree instanceof Command.Reindex) {
      if (names.words.size() > 1) {
        names.use(names.at(1), Space.RELATION);
      }
    }
    statement(tree);
    return true;
  }

  private boolean create(Definition definition) throws StatementException {
    if (definition instanceof Definition.CreateTable create) {
      table = head(create.head());
      isTemporary = create.head().temporary();
      enter(create.head().name(), table);
      clauses(create.clauses());
    } else if (definition instanceof Definition.CreateTableAs create) {
      head(create.head());
    } else if (definition instanceof Definition.CreateView create) {
      head(create.head());
    } else if (definition instanceof Definition.CreateMaterializedView create) {
      head(create.head());
    } else if (definition instanceof Definition.CreateVirtualTable create) {
      String stored = head(create.head());
      if (stored != null && !QualifiedName.ofStored(stored).isInPublic()) {
        // Its module would read the stored name as that of a column, and its options as names.
        throw Refusal.unsupported("a virtual table can only be in the schema public");
      }
    } else if (definition instanceof Definition.CreateSequence create) {
      head(create.head());
      clauses(create.clauses());
    } else if (definition instanceof Definition.CreateIndex index) {
      member(index.head(), index.table());
      enter(index.table(), table);
    } else if (definition instanceof Definition.CreateTrigger trigger) {
      member(trigger.head(), trigger.table());
    } else if (definition instanceof Definition.CreateEnum create) {
      names.create(names.in(create.name().span()), false);
    } else if (definition instanceof Definition.CreateDomain create) {
      names.create(names.in(create.name().span()), false);
      type(create.type());
    } else {
      return false;
    }
    return true;
  }

  private String head(Definition.Head head) throws StatementException {
    return names.create(names.in(head.name().span()), head.temporary());
  }

  /** An index or trigger is in the schema of its table. */
  private void member(Definition.Head head, ObjectName owner) throws StatementException {
    table = relation(owner);
    if (head.name() != null) {
      names.beside(names.in(head.name().span()), table);
    }
  }

  private boolean change(Definition definition) throws StatementException {
    if (definition instanceof Definition.AlterTable alter) {
      alter(alter);
    } else if (definition instanceof Definition.AlterSequence alter) {
      relation(alter.name());
      clauses(alter.clauses());
    } else if (definition instanceof Definition.RenameSequence rename) {
      names.beside(names.at(names.words.size() - 1), relation(rename.name()));
    } else if (definition instanceof Definition.ChangeType change) {
      changeType(change);
    } else if (definition instanceof Definition.Drop drop) {
      for (ObjectName name : drop.names()) {
        names.use(names.in(name.span()), spaceOf(drop.kind()));
      }
    } else if (definition instanceof Definition.Refresh refresh) {
      relation(refresh.name());
    } else if (definition instanceof Definition.Feed) {
      feed();
    } else if (definition instanceof Definition.Comment comment) {
      relation(comment.object());
    } else {
      return false;
    }
    return true;
  }

  /** A statement on a feed has no tree. Its tables follow ON, EXCEPT or a comma. */
  private void feed() throws StatementException {
    Words words = names.words;
    int at = words.are(2, "IF", "EXISTS") ? 4 : words.are(2, "IF", "NOT", "EXISTS") ? 5 : 2;
    if (at >= words.size()) {
      return;
    } else if (words.are(0, "CREATE")) {
      names.create(names.at(at), false);
    } else {
      names.use(names.at(at), Space.RELATION);
    }
    for (int i = names.at(at).tokens().end(); i < words.size(); i++) {
      boolean isTable = words.isOneOf(i - 1, "ON", "EXCEPT") || words.isSymbol(i - 1, ',');
      if (isTable && !words.are(i, "ALL", "TABLES")) {
        names.use(names.at(i), Space.RELATION);
      }
    }
  }

  private static Space spaceOf(Definition.ObjectKind kind) {
    return kind == Definition.ObjectKind.TRIGGER ? Space.TRIGGER : Space.RELATION;
  }

  private void alter(Definition.AlterTable alter) throws StatementException {
    table = relation(alter.name());
    enter(alter.name(), table);
    for (int i = 0; i < alter.actions().size(); i++) {
      Alteration action = alter.actions().get(i);
      if (action instanceof Alteration.RenameTable
          || action instanceof Alteration.AddKeyUsingIndex) {
        names.beside(names.at(names.words.range(alter.actionSpans().get(i)).end() - 1), table);
      } else if (action instanceof Alteration.SetType set) {
        type(set.type());
      } else if (action instanceof Alteration.AddIdentity add) {
        clauses(add.identity().clauses());
      } else if (action instanceof Alteration.AttachPartition attach) {
        relation(attach.partition());
      }
    }
  }

  private void changeType(Definition.ChangeType change) throws StatementException {
    if (change.action() instanceof TypeAction.DropType drop) {
      for (ObjectName name : drop.names()) {
        names.use(names.in(name.span()), Space.TYPE);
      }
      return;
    }
    String type = names.use(names.at(names.words.range(change.name().span()).begin()), Space.TYPE);
    if (change.action() instanceof TypeAction.RenameType) {
      names.beside(names.at(names.words.size() - 1), type);
    } else if (change.action() instanceof TypeAction.SetDefault set && set.value() != null) {
      expression(set.value());
    } else if (change.action() instanceof TypeAction.AddCheck add) {
      constraint(add.check());
    }
  }

  private void clauses(List<Clause> clauses) throws StatementException {
    for (Clause clause : clauses) {
      if (clause instanceof Clause.Like like) {
        relation(like.source());
      } else if (clause instanceof Clause.PartitionOf partition) {
        relation(partition.parent());
      } else if (clause instanceof Clause.OwnedBy owner && owner.table() != null) {
        relation(owner.table());
      } else if (clause instanceof Clause.SequenceName sequence) {
        names.beside(names.in(sequence.name().span()), table);
      }
    }
  }

  /** The current schema is translated as a constant, so a definition would keep the present one. */
  @Override
  public void expression(Expression node) throws StatementException {
    boolean readsPath =
        node.isWord("current_schema")
            || node.isCallOf("current_schema")
            || node.isCallOf("current_schemas");
    if (readsPath && storesExpressions && names.namespace.schema().schemas().size() > 1) {
      throw Refusal.unsupported(
              "a definition cannot use the current schema; write its name, or use TG_TABLE_SCHEMA"
                  + " in a trigger")
          .at(node.span());
    }
    super.expression(node);
  }

  @Override
  protected void column(Definition.Column column) throws StatementException {
    // Without options, the parser reads LIKE as the name of a column.
    Words.Range tokens = names.words.range(column.span());
    if (names.words.are(tokens.begin(), "LIKE")
        && tokens.size() == 2
        && names.namespace.find(Space.RELATION, null, column.type().name()) != null) {
      names.use(names.at(tokens.begin() + 1), Space.RELATION);
      return;
    }
    type(column.type());
    super.column(column);
  }

  private void type(TypeName type) throws StatementException {
    if (!type.text().isEmpty()) {
      new OperationNames(names).type(names.words.range(type.span()).begin());
    }
  }

  @Override
  protected void constraint(Constraint constraint) throws StatementException {
    if (constraint.rule() instanceof Constraint.ForeignKey key) {
      names.useOrCreated(names.in(key.parent().span()), table, isTemporary);
    } else if (constraint.rule() instanceof Constraint.Identity identity) {
      clauses(identity.clauses());
    }
    super.constraint(constraint);
  }

  private void access(AccessCommand command) throws StatementException {
    if (command instanceof AccessCommand.InPart inner) {
      access(inner.command());
    } else if (command instanceof RightsCommand.OnObjects rights) {
      for (ObjectName name : rights.names()) {
        securable(rights.subject(), name);
      }
    } else if (command instanceof RightsCommand.SetOwner owner) {
      securable(owner.subject(), owner.name());
    }
  }

  private void securable(RightsCommand.Subject subject, ObjectName name) throws StatementException {
    switch (subject) {
      case TABLE, SEQUENCE -> relation(name);
      case TYPE -> names.use(names.in(name.span()), Space.TYPE);
      case ROUTINE, SCHEMA, DATABASE -> {}
    }
  }

  void resolve(Utility utility) throws StatementException {
    if (utility instanceof Utility.Lock lock) {
      relations(lock.tables());
    } else if (utility instanceof Utility.Reindex reindex) {
      relations(reindex.tables());
    } else if (utility instanceof Utility.Maintain maintain) {
      relations(maintain.tables());
    } else if (utility instanceof Utility.CommentOnRelation comment && comment.name() != null) {
      relation(comment.name());
    } else if (utility instanceof Utility.Setting
        || utility instanceof Utility.Reset
        || utility instanceof Utility.Show) {
      names.settle(new Words.Range(0, names.words.size()));
    }
  }
}
