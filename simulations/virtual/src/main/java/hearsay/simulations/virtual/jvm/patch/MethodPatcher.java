package hearsay.simulations.virtual.jvm.patch;

import hearsay.simulations.virtual.jvm.patch.Patch.CallPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.CatchPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.FieldPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.MethodPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.MonitorPatch;
import hearsay.simulations.virtual.jvm.patch.Patch.Position;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/// Applies patches to one method of the JDK.
final class MethodPatcher extends MethodVisitor {

    /// Enough for the bridge and the arguments of any hook.
    private static final int EXTRA_STACK = 6;

    private final String signature;
    private final List<Patch> patches;
    private final List<Patch> applied;
    private final @Nullable MonitorPatch monitorPatch;
    private final List<Label> catchAllHandlers = new ArrayList<>();
    private boolean isAtCatchAll;
    private int lastStoredVariable;
    private boolean isMonitorExitPending;

    /// @param signature the method's name and descriptor
    /// @param applied receives each patch that changes something
    MethodPatcher(MethodVisitor next, String signature, List<Patch> patches, List<Patch> applied) {
        super(Opcodes.ASM9, next);
        this.signature = signature;
        this.patches = patches;
        this.applied = applied;
        MonitorPatch found = null;
        for (var patch : patches) if (patch instanceof MonitorPatch monitors) found = monitors;
        monitorPatch = found;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        for (var patch : patches) {
            if (!(patch instanceof MethodPatch method) || !signature.startsWith(method.method()))
                continue;
            applied.add(patch);
            if (method.position() != Position.AFTER) callHook(method);
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.RETURN) {
            for (var patch : patches)
                if (patch instanceof MethodPatch method
                        && method.position() == Position.AFTER
                        && signature.startsWith(method.method()))
                    Bridge.callWithLocalsIfSimulated(mv, method.hook());
        }
        if (monitorPatch != null && opcode == Opcodes.MONITORENTER) {
            // javac has just stored the object in the variable from which it will exit the monitor.
            Bridge.callIfSimulated(mv, monitorPatch.hook());
            super.visitInsn(Opcodes.DUP);
            super.visitVarInsn(Opcodes.ASTORE, lastStoredVariable);
            applied.add(monitorPatch);
        }
        super.visitInsn(opcode);
        isMonitorExitPending = monitorPatch != null && opcode == Opcodes.MONITOREXIT;
    }

    /// Exits the simulated monitor after the label that ends the block's exception range. A call
    /// inside that range would keep the method from being JIT-compiled.
    @Override
    public void visitLabel(Label label) {
        super.visitLabel(label);
        if (isMonitorExitPending) Bridge.callIfSimulated(mv, MonitorPatch.EXIT_HOOK);
        isMonitorExitPending = false;
        isAtCatchAll = catchAllHandlers.contains(label);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        if ("java/lang/Throwable".equals(type)) catchAllHandlers.add(handler);
        super.visitTryCatchBlock(start, end, handler, type);
    }

    /// Calls the hook of a handler after its frame, which must stay at the first instruction.
    @Override
    public void visitFrame(
            int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        super.visitFrame(type, localCount, locals, stackCount, stack);
        if (!isAtCatchAll) return;
        isAtCatchAll = false;
        for (var patch : patches) {
            if (patch instanceof CatchPatch handlers) {
                Bridge.callIfSimulated(mv, handlers.hook());
                applied.add(patch);
            }
        }
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        if (opcode == Opcodes.ASTORE) lastStoredVariable = variable;
        super.visitVarInsn(opcode, variable);
    }

    @Override
    public void visitMethodInsn(
            int opcode, String owner, String name, String descriptor, boolean isInterface) {
        for (var patch : patches) {
            if (patch instanceof CallPatch call
                    && call.name().equals(name)
                    && call.owner().equals(owner)
                    && call.descriptor().equals(descriptor)) {
                Bridge.redirect(mv, call);
                applied.add(patch);
                return;
            }
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        super.visitFieldInsn(opcode, owner, name, descriptor);
        if (opcode != Opcodes.GETSTATIC) return;
        for (var patch : patches) {
            if (patch instanceof FieldPatch field && field.field().equals(name)) {
                Bridge.callIfSimulated(mv, field.hook());
                applied.add(patch);
            }
        }
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + EXTRA_STACK, maxLocals);
    }

    private void callHook(MethodPatch patch) {
        var original = new Label();
        Bridge.testSubject(mv, patch.subject(), 0);
        mv.visitJumpInsn(Opcodes.IFEQ, original);
        if (patch.condition() != null) {
            Bridge.callWithLocals(mv, patch.condition());
            mv.visitJumpInsn(Opcodes.IFEQ, original);
        }
        Bridge.callWithLocals(mv, patch.hook());
        if (patch.position() == Position.INSTEAD)
            mv.visitInsn(Bridge.hookType(patch.hook()).getReturnType().getOpcode(Opcodes.IRETURN));
        Bridge.land(mv, original);
    }
}
